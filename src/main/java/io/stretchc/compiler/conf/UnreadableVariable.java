package io.stretchc.compiler.conf;

import io.stretchc.compiler.conf.ConfBlock.Location;
import io.stretchc.platform.text.Messages;

/** An environment variable whose value nats-server could not parse. The value is not kept, since it may be secret. */
public record UnreadableVariable(String name, Location firstUse) {
    /** Returns the problem and its remedy. */
    public String describe() {
        return Messages.sanitize(firstUse.toString()) + ": " + problem() + ". " + fix();
    }

    /** Returns the problem as a clause. */
    public String problem() {
        return Messages.format("""
                nats-server cannot parse the environment variable `%s`: spaces, commas, brackets and `$` in an
                unquoted value are read as configuration syntax""", name);
    }

    /** Returns the remedy as a sentence. */
    public String fix() {
        return Messages.format("""
                Include quotes in the value, as in %s='"..."', and escape each `"` and `\\` inside it with a
                backslash.""", Messages.sanitize(name));
    }
}
