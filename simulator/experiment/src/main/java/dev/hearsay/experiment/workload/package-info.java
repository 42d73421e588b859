/**
 * Applications that scenarios run on the library, each with a checker of what the manual promises it.
 *
 * <p>A {@link dev.hearsay.experiment.workload.WorkloadType} reads its keys and tells the fuzzer how to draw them. Its
 * {@link dev.hearsay.experiment.workload.WorkloadRun} acts and judges in one run. To add a workload, list its type in
 * {@link dev.hearsay.experiment.workload.Workloads} and describe its keys in {@code docs/modules/scenarios.md}.
 */
@NullMarked
package dev.hearsay.experiment.workload;

import org.jspecify.annotations.NullMarked;
