import { toProblem } from '@/app/_client/api'
import type { PublicFeed, PublicStatus } from '@/app/_schemas'
import { type CheckLine, checkProofs, digestOfProof } from './check-proof'
import { verifyTexts } from './texts'

const texts = verifyTexts.notChecked

/** What the browser found about a status page. */
export interface StatusVerification {
  verdict: keyof typeof verifyTexts.verdicts
  /** The checks of each report. The feeds of a group share one. */
  feeds: { name: string; lines: CheckLine[] }[]
  replay: CheckLine | undefined
  /** Sentences that state which checks were not made, and why. */
  notChecked: string[]
}

/** Verifies the signatures behind each value of a status page, and replays the newest run if its evidence is public. */
export async function verifyStatus(status: PublicStatus, loadEvidence: (run: string) => Promise<unknown>): Promise<StatusVerification> {
  const proofOf = ({ proof, groupProof }: PublicFeed) => (groupProof === undefined ? proof : status.groupProofs?.[groupProof])
  const proven = status.feeds.flatMap((feed) => {
    const proof = proofOf(feed)
    return proof ? [{ feed, proof }] : []
  })
  const unproven = status.feeds.filter((feed) => feed.value && !proofOf(feed))
  const feeds = await checkProofs(status, proven)
  const notChecked = unproven.length > 0 ? [texts.noProof(verifyTexts.nameOf(unproven))] : []
  const { evidence } = status
  let replay: CheckLine | undefined
  let verdict: StatusVerification['verdict'] = evidence.state === 'public' ? 'incomplete' : 'signed'
  if (evidence.state === 'withheld') notChecked.push(texts.replay(texts.why[evidence.reason]))
  else
    try {
      const [file, { checkReplay }] = await Promise.all([loadEvidence(evidence.run), import('./check-replay')])
      const digests = proven.flatMap(({ feed, proof }) => (proof.report.run === evidence.run ? digestOfProof(proof, feed.chain) : []))
      const result = await checkReplay(file, digests)
      if ('notReplayed' in result) notChecked.push(texts.replay(result.notReplayed))
      else replay = result
      verdict = replay ? 'replayed' : 'notReplayed'
    } catch (error) {
      notChecked.push(texts.replay(toProblem(error).detail))
    }
  const earlier = evidence.state === 'public' ? proven.filter(({ proof }) => proof.report.run !== evidence.run) : []
  if (earlier.length > 0) notChecked.push(texts.earlierRun(verifyTexts.nameOf(earlier.map(({ feed }) => feed))))
  notChecked.push(texts.chain, ...(status.committee.kind === 'simulated' ? [texts.simulated] : []))
  const hasFailed = replay?.ok === false || feeds.some(({ lines }) => lines.some(({ ok }) => !ok))
  if (feeds.length === 0 || unproven.length > 0) verdict = 'incomplete'
  return { verdict: hasFailed ? 'failed' : verdict, feeds, replay, notChecked }
}
