import type { BundleContent } from '../../../workflow/bundle/bundle'
import { type Catalogue, findBrick } from '../../../workflow/compile/catalogue'
import { compareInputs, hasSameSettings } from '../../../workflow/upgrade/compare-inputs'
import type { StepAccount } from './jobs'

/** A job, with the version that has it. */
export interface VersionJob {
  content: Pick<BundleContent, 'plan' | 'types'>
  account: StepAccount
}

const stepOf = ({ content }: VersionJob, node: string | undefined) => content.plan.steps.find(({ id }) => id === node)

const foldName = ({ account }: VersionJob): string => account.jobName.toLowerCase().replace(/[\s_.,:;'’–—-]+/g, '')

/** Whether two job names differ only in case, spaces and punctuation. */
export const hasSimilarName = (a: VersionJob, b: VersionJob): boolean => foldName(a) === foldName(b)

/** Whether two jobs spend a common asset on recipients that may be the same, or call a common function. */
export const makesSimilarCalls = ({ account: a }: VersionJob, { account: b }: VersionJob): boolean =>
  a.calls.some((one, i) =>
    b.calls.some((other, j) => {
      if (one.name !== other.name || one.asset !== other.asset || one.spender !== other.spender) return false
      if (one.signature && a.rules[i]?.to !== b.rules[j]?.to) return false
      return !one.recipient || !other.recipient || one.recipient === other.recipient
    }),
  )

/** Whether two jobs derive their ids in the same way from the same request, sender, contract or schedule. */
export function derivesSameIds(a: VersionJob, b: VersionJob, catalogue: Catalogue): boolean {
  const [write, otherWrite] = [a, b].map((job) => stepOf(job, job.account.node))
  const [source, otherSource] = [a, b].map((job) => stepOf(job, job.account.paymentId?.main.node))
  const { ids, paymentId } = a.account
  if (!write || !otherWrite || !source || !otherSource || !ids || ids.field !== b.account.ids?.field) return false
  // An owner signs each manual run for one deployment, so nothing offers its work again.
  if (paymentId?.main.origin === 'action' || findBrick(catalogue, source.brick, source.version)?.trigger?.form) return false
  const isSameInput = compareInputs(a.content, b.content)
  return (
    isSameInput(write, otherWrite, ids.input) &&
    hasSameSettings(source, otherSource) &&
    Object.keys({ ...source.inputs, ...otherSource.inputs }).every((port) => port === 'run' || isSameInput(source, otherSource, port))
  )
}
