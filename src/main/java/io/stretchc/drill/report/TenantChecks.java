package io.stretchc.drill.report;

import io.stretchc.drill.random.TenantConsumer;
import io.stretchc.drill.random.TenantStream;
import io.stretchc.drill.random.TenantWorkload;
import io.stretchc.drill.report.TenantReport.Event;
import io.stretchc.platform.text.Messages;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Turns the observations of a drill with tenants into the steps of its report, and checks them against the plans. */
public final class TenantChecks {
    private final TenantWorkload workload;
    private final List<TenantReport.Step> steps = new ArrayList<>();
    private final List<String> violations = new ArrayList<>();
    /** The streams that a plan has named, and that have been unavailable since. A later plan may not see them. */
    private final Set<TenantStream> stillUnavailable = new HashSet<>();
    /** What the plan of each step has said. */
    private final List<PlanForecast> forecasts = new ArrayList<>();

    private int plansBeforeLoss;
    private List<TenantStream> spreadBeforeLoss = List.of();
    private List<TenantStream> spread = List.of();

    /**
     * The result of writing to every stream.
     *
     * @param unavailable the streams that accept no writes
     * @param spread the streams that have running replicas in more than one site
     */
    public record Probe(Map<TenantStream, UnavailabilityCause> unavailable, List<TenantStream> spread) {}

    /**
     * A message that a stream has acknowledged.
     *
     * @param earlierPlans how many steps had applied a plan by then. Those plans cannot have named the message.
     */
    public record Acknowledged(TenantStream stream, long sequence, String payload, int earlierPlans) {}

    /**
     * The result of reading back messages or consumer positions.
     *
     * @param checked how many were expected
     * @param unreadable those that could not be read, although a replica that should have them is running
     */
    public record Reading<T>(int checked, List<T> lost, List<T> unreadable) {}

    public TenantChecks(TenantWorkload workload) {
        this.workload = workload;
    }

    /** Records a step in which no plan was applied. */
    public void record(Event event, String site, Probe probe) {
        if (event == Event.LOST) {
            spreadBeforeLoss = spread;
            plansBeforeLoss = forecasts.size();
        }
        add(new TenantReport.Step(event, site, countWritable(probe), groupByCause(probe)), probe);
    }

    /** Records a step in which a plan was applied, and checks what that plan said. */
    public void recordAndCheck(
            Event event,
            String site,
            PlanForecast forecast,
            Probe probe,
            Reading<Acknowledged> messages,
            Reading<TenantConsumer> positions) {
        forecasts.add(forecast);
        List<Acknowledged> unnamedMessages = messages.lost().stream()
                .filter(message -> forecastsAfter(message.earlierPlans())
                        .noneMatch(f -> f.namesMessage(message.stream(), message.sequence())
                                || f.namesUnconsumedMessages(message.stream())))
                .toList();
        List<TenantConsumer> unnamedPositions = positions.lost().stream()
                .filter(consumer -> forecastsAfter(plansBeforeLoss).noneMatch(f -> f.namesPosition(consumer)))
                .toList();
        boolean isRestore = event == Event.RESTORED;
        List<TenantStream> notSpread = spreadBeforeLoss.stream()
                .filter(stream -> isRestore && !probe.spread().contains(stream))
                .toList();
        List<TenantStream> unnamedNotSpread = notSpread.stream()
                .filter(stream -> !forecast.leavesReplicasToOwner(stream))
                .toList();
        var step = new TenantReport.Step(
                event,
                site,
                countWritable(probe),
                groupByCause(probe),
                Optional.of(summarize(messages, unnamedMessages)),
                Optional.of(summarize(positions, unnamedPositions)),
                isRestore
                        ? Optional.of(new TenantReport.Spread(
                                spreadBeforeLoss.size(),
                                spreadBeforeLoss.size() - notSpread.size(),
                                notSpread.size() - unnamedNotSpread.size()))
                        : Optional.empty());
        List<TenantStream> unexpected = findUnexpectedlyUnavailable(forecast, probe);
        check(
                step,
                "Streams lost acknowledged messages that the plan did not name",
                unnamedMessages.stream().map(message -> message.stream().path()));
        check(
                step,
                "Consumers lost positions that the plan did not name",
                unnamedPositions.stream().map(TenantConsumer::path));
        check(
                step,
                "Streams accept writes, but their acknowledged messages cannot be read",
                messages.unreadable().stream()
                        .map(Acknowledged::stream)
                        .filter(stream -> !probe.unavailable().containsKey(stream))
                        .map(TenantStream::path));
        check(
                step,
                "Streams accept writes, but the positions of their consumers cannot be read",
                positions.unreadable().stream()
                        .filter(consumer -> !probe.unavailable().containsKey(consumer.stream()))
                        .map(TenantConsumer::path));
        check(
                step,
                "Streams are unavailable that the plan did not name",
                unexpected.stream().map(TenantStream::path));
        check(
                step,
                "Streams accept writes that the plan named as unavailable",
                workload.streams().stream()
                        .filter(stream -> forecast.namesAsUnavailable(stream)
                                && !probe.unavailable().containsKey(stream))
                        .map(TenantStream::path));
        check(
                step,
                "Streams that spanned sites before the loss no longer do",
                unnamedNotSpread.stream().map(TenantStream::path));
        probe.unavailable().keySet().stream()
                .filter(stream -> !unexpected.contains(stream))
                .forEach(stillUnavailable::add);
        add(step, probe);
    }

    /** Skips the given number of plans, and all that came before the last loss of a site. */
    private Stream<PlanForecast> forecastsAfter(int plans) {
        return forecasts.stream().skip(Math.max(plans, plansBeforeLoss));
    }

    /** Returns the streams that accept no writes, although no plan has said so. */
    public List<TenantStream> findUnexpectedlyUnavailable(PlanForecast forecast, Probe probe) {
        return probe.unavailable().keySet().stream()
                .filter(stream -> !forecast.namesAsUnavailable(stream) && !forecast.namesAsLost(stream))
                .filter(stream -> !stillUnavailable.contains(stream))
                .toList();
    }

    private void add(TenantReport.Step step, Probe probe) {
        steps.add(step);
        spread = probe.spread();
        stillUnavailable.retainAll(probe.unavailable().keySet());
    }

    private void check(TenantReport.Step step, String problem, Stream<String> paths) {
        List<String> affected = paths.distinct().toList();
        if (!affected.isEmpty()) {
            violations.add(Messages.format("%s (step `%s`): %s.", problem, step.title(), affected));
        }
    }

    private int countWritable(Probe probe) {
        return workload.streams().size() - probe.unavailable().size();
    }

    private static List<TenantReport.Unavailable> groupByCause(Probe probe) {
        var paths = new EnumMap<UnavailabilityCause, List<String>>(UnavailabilityCause.class);
        probe.unavailable()
                .forEach((stream, cause) -> paths.computeIfAbsent(cause, unused -> new ArrayList<>())
                        .add(stream.path()));
        return paths.entrySet().stream()
                .map(entry -> new TenantReport.Unavailable(entry.getKey(), entry.getValue()))
                .toList();
    }

    private static <T> TenantReport.Losses summarize(Reading<T> reading, List<T> unnamed) {
        return new TenantReport.Losses(
                reading.checked(),
                reading.lost().size(),
                unnamed.size(),
                reading.unreadable().size());
    }

    /** Returns a sentence for each check that has failed. */
    public List<String> violations() {
        return List.copyOf(violations);
    }

    public TenantReport report(long seed) {
        return new TenantReport(
                workload.tenants().size(),
                (int) workload.tenants().stream()
                        .filter(TenantStream.Tenant::managed)
                        .count(),
                workload.streams().size(),
                workload.consumers().size(),
                seed,
                List.copyOf(steps));
    }
}
