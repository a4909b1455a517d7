import { awaitedWrites } from '../../../protocol/attest/after-write'
import { describeWriteResult } from '../../../protocol/attest/write-result'
import { type Replay, throwDifference } from './replay'

/** Lists what the file states about the steps after writes. No signature covers it, so only its fit with the signed reports is checked. */
export function checkUnsigned({ evidence, bundle }: Replay): string {
  const stated = evidence.unsigned?.writes ?? []
  // A write without a report can only have reported unpaid work.
  const idle = stated.filter(
    ({ node, result }) =>
      (result?.kind ?? 'nothing_due') === 'nothing_due' &&
      bundle.content.settlements.some((point) => point.node === node && point.outcomePort),
  )
  const awaited = awaitedWrites(bundle.content, [...evidence.reports, ...idle])
  if (stated.map(({ node }) => node).join() !== awaited.join())
    throwDifference(`The file must state the results of exactly these writes: ${awaited.join(', ') || 'none'}.`)
  const sentences = stated.map(({ node, result, effects }) => {
    const stray = effects.find((effect) => !bundle.content.plan.steps.some(({ id, after }) => id === effect.node && after === node))
    if (stray) throwDifference(`${stray.node} does not follow ${node} in the bundle.`)
    const steps = effects.map((effect) => `${effect.node} (${effect.status})`).join(', ')
    // A failure’s reason quotes the receiver, whose text must not pass for a line of the verifier.
    const said = result?.kind === 'delivered' ? describeWriteResult(result) : `${result?.kind.replace('_', ' ') ?? 'no result yet'}.`
    return `${node}: ${said}${steps && ` Then: ${steps}.`}`
  })
  return `This is only the installation’s word. ${sentences.join(' ') || 'No such write was due.'}`
}
