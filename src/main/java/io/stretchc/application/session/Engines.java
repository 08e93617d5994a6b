package io.stretchc.application.session;

// REMOVE: pass LocalClusters.NONE to the constructor of Console
public final class Engines {
    private Engines() {}

    public static LocalClusters lazy() {
        return LocalClusters.NONE;
    }
}
