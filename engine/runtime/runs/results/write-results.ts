import type { Hex } from 'viem'
import { type AfterWrite, evaluateAfterWrite, outputsOfResult } from '../../../protocol/attest/after-write'
import type { DecidedWrite, WriteResult } from '../../../protocol/attest/write-result'
import { foldWriteResults } from '../../../protocol/record/fold-write-results'
import type { Bundle } from '../../../workflow/bundle/bundle'
import type { RuntimeDeps } from '../../deps'
import type { PreparedRun } from '../load'
import { agreementOf, outcomeOf } from '../outcome'

/** Whether an effect row stands for the awaited result of a write, instead of a message or upload. */
export const isWriteRow = ({ content }: Pick<Bundle, 'content'>, { step }: { step: string }): boolean =>
  content.settlements.some(({ node }) => node === step)

/** Whether an effect row is a step after a write, or the result that such steps wait for. No later run makes up for either. */
export const dependsOnWrite = ({ content }: Pick<Bundle, 'content'>, { step }: { step: string }): boolean =>
  content.plan.steps.some(({ id, after }) => after !== undefined && (id === step || after === step))

/** Loads the stored result of the write that a step waits for. Returns undefined if it waits for none, or the write has no result yet. */
export async function loadResultBefore(
  { store }: Pick<RuntimeDeps, 'store'>,
  run: Hex,
  { content }: Bundle,
  step: string,
): Promise<DecidedWrite | undefined> {
  const write = content.plan.steps.find(({ id }) => id === step)?.after
  return write === undefined ? undefined : foldWriteResults(await store.events(run, 0)).find(({ node }) => node === write)
}

/** Evaluates the steps of a run that follow a write, for its result. */
export async function stepsAfter(
  deps: Pick<RuntimeDeps, 'store' | 'catalogue'>,
  loaded: PreparedRun,
  { node, result }: { node: string; result: WriteResult },
): Promise<AfterWrite> {
  const { run, bundle } = loaded
  const [agreement, { traces }] = await Promise.all([agreementOf(deps, run.id), outcomeOf(deps, loaded)])
  return evaluateAfterWrite({ bundle, catalogue: deps.catalogue, agreement, trigger: run.input, traces }, node, outputsOfResult(result))
}
