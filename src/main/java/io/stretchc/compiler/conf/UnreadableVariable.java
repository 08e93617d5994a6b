package io.stretchc.compiler.conf;

import io.stretchc.compiler.conf.ConfBlock.Location;
import io.stretchc.platform.text.Messages;

/** An environment variable whose value nats-server could not parse. The value is not kept, since it may be secret. */
public record UnreadableVariable(String name, Location firstUse) {
    /** Returns the problem and its remedy. */
    public String describe() {
        return Messages.format("""
                %s: nats-server cannot read the value of the environment variable `%s`: without quotes, it
                takes blanks, commas, brackets and `$` in it for a part of the configuration. Put quotes into
                the value, as in %s='"..."', with a backslash before each `"` and `\\` inside.
                """, firstUse, name, Messages.sanitize(name));
    }
}
