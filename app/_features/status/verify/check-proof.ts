import { concatHex, keccak256, numberToHex, parseUnits, recoverAddress } from 'viem'
import type { FeedProof, PublicFeed, PublicStatus } from '@/app/_schemas'
import { formatUnits } from '@/app/_ui/format'
import { decodeFeedWrites, digestOfReport, quorumOf } from '@/engine/core'
import { matchesTime } from '../feed-write'
import { verifyTexts as texts } from './texts'

/** The result of one check. */
export interface CheckLine {
  title: string
  ok: boolean
  detail: string
}

type Page = Pick<PublicStatus, 'deployment' | 'committee'>

/** Returns the digest that the committee signs for a feed’s report. */
export function digestOfProof({ report, anchor }: FeedProof, chain: string): `0x${string}` {
  const { setVersion, observedAt, validUntil } = report
  const body = { ...report, setVersion: BigInt(setVersion), observedAt: BigInt(observedAt), validUntil: BigInt(validUntil) }
  return digestOfReport(body, { chain, anchor })
}

/** Checks that the reports contain the values that the page shows, and that a quorum signed each. It needs no evidence. */
export function checkProofs(page: Page, proven: readonly { feed: PublicFeed; proof: FeedProof }[]) {
  const reports = new Map<string, { chain: string; proof: FeedProof; feeds: PublicFeed[] }>()
  for (const { feed, proof } of proven) {
    const key = JSON.stringify([feed.chain, proof])
    reports.set(key, { chain: feed.chain, proof, feeds: [...(reports.get(key)?.feeds ?? []), feed] })
  }
  const checked = [...reports.values()].map(async ({ chain, proof, feeds }) => {
    const name = texts.nameOf(feeds)
    const title = texts.value.title(proof.runNumber, feeds.length)
    try {
      const mismatches = feeds.flatMap((feed) => {
        const mismatch = findMismatch(page, feed, proof)
        return mismatch === undefined ? [] : feeds.length === 1 ? mismatch : `${feed.description}: ${mismatch}`
      })
      const ok = mismatches.length === 0
      const amount = feeds.length === 1 ? (feeds[0]?.value?.amount ?? '') : ''
      return { name, lines: [{ title, ok, detail: ok ? amount : mismatches.join(' ') }, await checkQuorum(page, chain, proof)] }
    } catch {
      return { name, lines: [{ title, ok: false, detail: texts.value.malformed }] }
    }
  })
  return Promise.all(checked)
}

function findMismatch({ deployment }: Page, { address, group, substrate, value, decimals }: PublicFeed, { report, payload }: FeedProof) {
  const receiver =
    substrate && substrate.collection !== null ? concatHex([numberToHex(substrate.collection, { size: 4 }), address]) : address
  if (report.deployment !== deployment || report.receiver.toLowerCase() !== (group ?? receiver).toLowerCase()) return texts.value.otherFeed
  if (keccak256(payload) !== report.payloadHash) return texts.value.otherPayload
  const writes = decodeFeedWrites({ receiver: report.receiver, payload })
  const write = writes.find(({ feed }) => feed === receiver.toLowerCase())
  if (!write) return writes.length === 0 ? texts.value.malformed : texts.value.otherFeed
  const isShown = value !== null && BigInt(value.answer) === write.answer && parseUnits(value.amount, decimals) === write.answer
  if (!isShown) return texts.value.otherValue(formatUnits(write.answer, decimals))
  return matchesTime(write, report, { substrate, value }) ? undefined : texts.value.otherTime
}

async function checkQuorum({ committee }: Page, chain: string, proof: FeedProof): Promise<CheckLine> {
  const { title, count, otherCommittee } = texts.quorum
  const members = new Set(proof.members.map((address) => address.toLowerCase()))
  const shown = new Set(committee.kind === 'operators' ? committee.operators.map(({ address }) => address.toLowerCase()) : members)
  if (members.size !== committee.n || shown.size !== members.size || [...shown].some((address) => !members.has(address)))
    return { title, ok: false, detail: otherCommittee }
  const hash = digestOfProof(proof, chain)
  // A malformed signature has no signer, and so does not count.
  const signers = await Promise.all(proof.signatures.map((signature) => recoverAddress({ hash, signature }).catch(() => '')))
  const signed = new Set(signers.map((signer) => signer.toLowerCase()).filter((signer) => members.has(signer))).size
  const { q } = quorumOf(members.size)
  return { title, ok: signed >= q, detail: count(signed, members.size, q) }
}
