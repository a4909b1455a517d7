import { concatHex, decodeFunctionData, keccak256, numberToHex, parseAbi, parseUnits, recoverAddress } from 'viem'
import { digestOfReport, quorumOf } from '@/engine/core'
import type { FeedProof, PublicFeed, PublicStatus } from '../../_schemas'
import { formatUnits } from '../../_ui/format'
import { verifyTexts as texts } from './texts'

const WRITE_ABI = parseAbi(['function write(int256 answer, uint64 observedAtMs)'])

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

/** Checks that a report contains the value that the page shows, and that a quorum signed it. It needs no evidence. */
export async function checkProof(page: Page, feed: PublicFeed, proof: FeedProof): Promise<CheckLine[]> {
  const title = texts.value.title(proof.runNumber)
  try {
    const mismatch = findMismatch(page, feed, proof)
    return [{ title, ok: mismatch === undefined, detail: mismatch ?? feed.value?.amount ?? '' }, await checkQuorum(page, feed, proof)]
  } catch {
    return [{ title, ok: false, detail: texts.value.malformed }]
  }
}

function findMismatch({ deployment }: Page, { address, substrate, value, decimals }: PublicFeed, { report, payload }: FeedProof) {
  const receiver =
    substrate && substrate.collection !== null ? concatHex([numberToHex(substrate.collection, { size: 4 }), address]) : address
  if (report.deployment !== deployment || report.receiver.toLowerCase() !== receiver.toLowerCase()) return texts.value.otherFeed
  if (keccak256(payload) !== report.payloadHash) return texts.value.otherPayload
  const [answer] = decodeFunctionData({ abi: WRITE_ABI, data: payload }).args
  const isShown = value !== null && BigInt(value.answer) === answer && parseUnits(value.amount, decimals) === answer
  return isShown ? undefined : texts.value.otherValue(formatUnits(answer, decimals))
}

async function checkQuorum({ committee }: Page, { chain }: PublicFeed, proof: FeedProof): Promise<CheckLine> {
  const { title, count, otherCommittee } = texts.quorum
  const members = new Set(proof.members.map((address) => address.toLowerCase()))
  const operators = committee.kind === 'operators' ? committee.operators : []
  if (members.size !== committee.n || operators.some(({ address }) => !members.has(address.toLowerCase())))
    return { title, ok: false, detail: otherCommittee }
  const hash = digestOfProof(proof, chain)
  // A malformed signature has no signer, and so does not count.
  const signers = await Promise.all(proof.signatures.map((signature) => recoverAddress({ hash, signature }).catch(() => '')))
  const signed = new Set(signers.map((signer) => signer.toLowerCase()).filter((signer) => members.has(signer))).size
  const { q } = quorumOf(members.size)
  return { title, ok: signed >= q, detail: count(signed, members.size, q) }
}
