package io.stretchc.platform.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ShutdownHookTest {
    private static final int EXIT_CODE = 7;

    @ParameterizedTest
    @ValueSource(classes = {ExitDuringWork.class, ExitWithUndo.class})
    void connectionsEndAfterTheWorkThatNeedsThemAndBeforeTheProcess(Class<?> program) throws Exception {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Process process = new ProcessBuilder(java, "-cp", System.getProperty("java.class.path"), program.getName())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();

        assertThat(new String(process.getInputStream().readAllBytes(), UTF_8)
                        .lines()
                        .distinct())
                .containsSubsequence("work ended", "disconnected");
        assertThat(process.waitFor()).isEqualTo(EXIT_CODE);
    }

    /** Ends its work only when both hooks wait for it, or one has not waited. */
    static final class ExitDuringWork {
        private ExitDuringWork() {}

        @SuppressWarnings({"SystemOut", "try"}) // the test reads the output; the hooks only have to be open
        public static void main(String[] args) throws InterruptedException {
            var disconnected = new CountDownLatch(1);
            Runnable end = UninterruptedWork.begin();
            try (var connections = ShutdownHook.disconnecting(() -> {
                        System.out.println("disconnected");
                        disconnected.countDown();
                    });
                    var halting = new ShutdownHook(() -> {}, EXIT_CODE)) {
                Thread exit = Threads.start("exit", () -> Runtime.getRuntime().exit(0));
                while (disconnected.getCount() > 0 && countWaitingHooks() < 2) {
                    Thread.onSpinWait();
                }
                System.out.println("work ended");
                end.run();
                exit.join();
            }
        }
    }

    /** Its hook waits until the main thread has undone something, as that of {@code apply} does. */
    static final class ExitWithUndo {
        private ExitWithUndo() {}

        @SuppressWarnings({"SystemOut", "try"}) // the test reads the output; the hooks only have to be open
        public static void main(String[] args) throws InterruptedException {
            var disconnected = new CountDownLatch(1);
            var undone = new CompletableFuture<Void>();
            try (var connections = ShutdownHook.disconnecting(() -> {
                        System.out.println("disconnected");
                        disconnected.countDown();
                    });
                    var halting = new ShutdownHook(undone::join, EXIT_CODE)) {
                Thread exit = Threads.start("exit", () -> Runtime.getRuntime().exit(0));
                while (disconnected.getCount() > 0 && countWaitingHooks() < 2) {
                    Thread.onSpinWait();
                }
                Threads.growingPool("undo").shutdownNow();
                System.out.println("work ended");
                undone.complete(null);
                exit.join();
            }
        }
    }

    private static long countWaitingHooks() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().equals("interrupt") && thread.getState() == Thread.State.WAITING)
                .count();
    }
}
