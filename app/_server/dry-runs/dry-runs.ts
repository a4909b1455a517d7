import { compile, dryRunDeadlineMs } from '@/engine/core'
import { findSignedInOwner } from '../access/owner-session'
import { catalogue } from '../catalogue'
import type { Call } from '../http/use-case'
import { installation } from '../installation'
import { runDryRunJob, timeLimitFor } from './limits'

/** Runs a graph on a simulated committee with real requests. @throws {Fault} those of {@link runDryRunJob}. */
export async function dryRun({ body }: Call<'dryRun'>, request: Request): Promise<Response> {
  const { compiled } = compile(body.graph, catalogue)
  const secrets = await secretsFor(compiled?.permissions.secrets, request)
  return runDryRunJob({ name: 'dryRun', body, secrets }, request.signal, timeLimitFor(dryRunDeadlineMs(compiled?.limits.timeMs ?? 0)))
}

/** Lists the unpaid rows that a changed filter adds to a pay list. @throws {Fault} those of {@link runDryRunJob}. */
export async function findNewPayments({ body }: Call<'findNewPayments'>, request: Request): Promise<Response> {
  const names = [body.graph, body.runningGraph].flatMap((graph) => compile(graph, catalogue).compiled?.permissions.secrets ?? [])
  const secrets = await secretsFor(names.length > 0 ? [...new Set(names)] : undefined, request)
  return runDryRunJob({ name: 'newPayments', body, secrets }, request.signal)
}

/** Searches the chain of a graph’s trigger for a past occurrence to use as a dry run’s input. */
export const findPast = ({ body }: Call<'findPast'>, request: Request): Promise<Response> =>
  runDryRunJob({ name: 'findPast', body }, request.signal)

/** Finds the sources at a contract’s address. @throws {Fault} `address_unsupported`, and those of {@link runDryRunJob}. */
export const probeAddress = ({ body }: Call<'probeAddress'>, request: Request): Promise<Response> =>
  runDryRunJob({ name: 'probeAddress', body }, request.signal)

/** Returns the signed-in owner’s secrets of these names. Without an owner, a request that needs a secret reports it as missing. */
export async function secretsFor(names: readonly string[] | undefined, request: Request) {
  const owner = names && (await findSignedInOwner(request))
  return names && owner ? installation().openSecrets(owner, names) : []
}
