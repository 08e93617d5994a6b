package io.stretchc.application.importer;

import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.compiler.conf.ConfReader;
import io.stretchc.importer.ServerConf;
import io.stretchc.importer.deployment.Deployments;
import io.stretchc.importer.deployment.InputFiles;
import io.stretchc.importer.deployment.ReadContext;
import io.stretchc.importer.deployment.ReleaseNaming;
import java.io.File;
import java.util.regex.Pattern;

/** Tells the files that {@link ConfFiles} reads from topologies and snapshots, for arguments that can be either. */
public final class ConfFileKind {
    /** Matches the format number of a topology or a snapshot. */
    private static final Pattern FORMAT_NUMBER =
            Pattern.compile("(?m)(^|\\A\\s*+\\{\\s*+)[\"']?format[\"']? *: *[\"']?\\d");

    /** Matches top-level keys that deployment files have and topologies do not. */
    private static final Pattern DEPLOYMENT_KEY = Pattern.compile("(?m)^(apiVersion|kind|config|services):");

    private ConfFileKind() {}

    /** Returns whether an argument names server configurations or deployment files. */
    public static boolean namesConfigurations(String name) {
        if (name.endsWith(".conf") || name.endsWith(".service") || new File(name).isDirectory()) {
            return true;
        }
        try {
            String text = new File(name).isFile() ? LocalFiles.readText(name) : "";
            return !text.isBlank()
                    && !FORMAT_NUMBER.matcher(text).find()
                    && (isDeploymentFile(name, text) || isServerConfiguration(name, text));
        } catch (ConfException e) {
            return false; // Reading it as a topology reports the error.
        }
    }

    private static boolean isDeploymentFile(String name, String text) {
        if (!Deployments.hasDeploymentName(name)) {
            return false;
        }
        var deployments = new Deployments(new ReadContext(InputFiles.NONE, variable -> null), ReleaseNaming.UNKNOWN);
        try {
            deployments.add(name, text, Deployments.Origin.NAMED_BY_USER);
            return deployments.isRecognized(name);
        } catch (ConfException e) {
            return DEPLOYMENT_KEY.matcher(text).find();
        }
    }

    private static boolean isServerConfiguration(String name, String text) {
        if (name.matches("(?i).*\\.ya?ml")) {
            return false;
        }
        try {
            ConfBlock conf = ConfReader.standalone().read(name, text);
            return !conf.containsKey("format")
                    && !conf.containsKey("sites")
                    && (conf.containsKey("include") || ServerConf.isServerConfiguration(conf));
        } catch (ConfException e) {
            return name.endsWith(".cfg") || name.endsWith(".config");
        }
    }
}
