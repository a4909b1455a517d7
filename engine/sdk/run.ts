// Each function loads its implementation on first use, so that importing the package stays fast.
import type { WorkflowSource } from './graph'
import type { DryRunOptions, RunOptions } from './options'
import type { CompileResult, DryRunResult, StressResult, VerifyResult } from './results'

/**
 * Checks a workflow and computes its bundle id, like `phat compile`. Mistakes are returned as diagnostics.
 *
 * @example
 * const { ok, bundleId, diagnostics } = await compile(flow)
 */
export async function compile(workflow: WorkflowSource): Promise<CompileResult> {
  return (await import('./run/compile')).compileWorkflow(workflow)
}

/**
 * Runs a workflow with a simulated committee, like `phat dry-run`. It writes and sends nothing, and uses the network only with `live`.
 * @throws {RangeError} if an option is out of range, or names a brick or source that the workflow does not have.
 *
 * @example
 * const run = await dryRun(flow, { replies: { 'https://api.example.com/price': { json: { usd: '3000.5' } } }, faults: { lie: 2 } })
 * run.agreed // => { agree: { value: '3000.5' } }
 */
export async function dryRun(workflow: WorkflowSource, options: DryRunOptions = {}): Promise<DryRunResult> {
  return (await import('./run/dry-run')).dryRunWorkflow(workflow, options)
}

/**
 * Runs a workflow once, then corrupts the replies of that run and reports which corruptions reach the chain, like `phat stress`.
 *
 * @example
 * const { verdict, reached } = await stress(flow, { recording })
 */
export async function stress(workflow: WorkflowSource, options: RunOptions = {}): Promise<StressResult> {
  return (await import('./run/stress')).stressWorkflow(workflow, options)
}

/**
 * Replays a run from its parsed evidence file and checks every signature, like `phat verify`. It needs no server or network.
 *
 * @example
 * const { ok, checks } = await verify(JSON.parse(await readFile('evidence.json', 'utf8')))
 */
export async function verify(evidence: unknown): Promise<VerifyResult> {
  return (await import('./run/verify')).verifyRun(evidence)
}
