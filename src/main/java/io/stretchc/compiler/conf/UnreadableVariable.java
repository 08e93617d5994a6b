package io.stretchc.compiler.conf;

import io.stretchc.compiler.conf.ConfBlock.Location;
import io.stretchc.platform.text.Messages;

/** An environment variable whose value nats-server could not parse. The value is not kept, since it may be secret. */
public record UnreadableVariable(String name, Location firstUse) {
    /** Returns the problem and its remedy. */
    public String describe() {
        return Messages.format("""
                %s: nats-server cannot parse the environment variable `%s`: spaces, commas, brackets and `$` in an
                unquoted value are read as configuration syntax. Include quotes in the value, as in %s='"..."', and
                escape each `"` and `\\` inside it with a backslash.""", firstUse, name, Messages.sanitize(name));
    }
}
