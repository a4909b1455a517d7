import { type Address, zeroAddress } from 'viem'
import { familyOf } from '../../../../bricks/kit/chains/chain-id'
import { type Replay, termsIn } from '../../../analysis/dry-run/verify/replay'
import { OUTCOME_SLOT } from '../../../protocol/attest/attestation'
import { addressOf } from '../../../protocol/deploy/owner-key'
import { quorumOf } from '../../../protocol/deploy/quorum'
import { termsHash } from '../../../protocol/deploy/terms'
import type { Evidence } from '../../../protocol/record/evidence'
import { cardsIn, isSignedByQuorum, operatorsIn } from '../../../protocol/record/evidence-members'
import { forwarderAddress } from '../../../protocol/settle/addresses'
import { signersHash } from '../../../protocol/settle/signers'
import { readBundle } from '../../../workflow/bundle/make-bundle'
import { type ChainReader, type Hints, lower, withChainReader } from './chain-reader'
import { describeAccount, describeMembers } from './describe'
import type { Committees, SignedTerms } from './inspection'
import { blockWarnings, committeeWarnings, contractWarnings, NOT_A_FEED } from './judge'
import { isReleasedAnchor, readCommittees, readSet } from './read-committees'
import { type FeedState, readContracts } from './read-contracts'

const TITLES = {
  chain_target: 'The evidence names this target',
  chain_committee: 'The signers are the chain’s committee',
  chain_writer: 'The deployment is the feed’s writer',
  chain_controller: 'The controller is the one that the owner signed',
}

/** One comparison of verified evidence with a chain. */
export interface ChainCheck {
  id: keyof typeof TITLES
  title: string
  ok: boolean
  detail: string
}

type Findings = { checks: ChainCheck[]; warnings: string[] }
type Target = { chain: string; anchor: Address; receiver: Address; setVersion: number; feed: boolean; group?: Address }

const check = (id: ChainCheck['id'], ok: boolean, detail: string): ChainCheck => ({ id, title: TITLES[id], ok, detail })
const membersOf = (evidence: Evidence) => cardsIn(evidence).map(({ address }) => address)
const targetsOf = ({ targets }: Evidence): Target[] =>
  Object.values<Target[]>(targets)
    .flat()
    .filter(({ chain }) => familyOf(chain) === 'evm')

export const hintsIn = (evidence: Evidence): Hints => ({
  deployments: targetsOf(evidence).map(({ anchor }) => ({ anchor, deployment: evidence.deployment.id })),
  committees: [membersOf(evidence)],
})

/** Returns what the owner signed, from evidence that has been verified. */
export function signedTermsOf(evidence: Evidence): SignedTerms {
  const terms = termsIn(evidence)
  const { approvers, bundleId } = terms
  const { hosts, chainsRead } = readBundle(evidence.bundle.text, bundleId).content.permissions
  return {
    owner: addressOf(evidence.deployment.owner),
    approvers: approvers ? { threshold: approvers.threshold, keys: approvers.keys.map(addressOf) } : null,
    operators: operatorsIn(evidence) ?? null,
    hosts,
    chainsRead,
    bundleId,
    hash: termsHash(terms),
    runAtMs: evidence.run.dueMs,
  }
}

/** Compares verified evidence with the present state of each node’s chain. `unchecked` lists its other EVM chains. */
export async function checkOnChains(replay: Replay, urls: readonly string[]): Promise<Findings & { unchecked: string[] }> {
  const unchecked = new Set(targetsOf(replay.evidence).map(({ chain }) => chain))
  const all: Findings = { checks: [], warnings: [] }
  for (const url of urls)
    await withChainReader(url, hintsIn(replay.evidence), async (reader) => {
      const { checks, warnings } = await checkEvidence(reader, replay)
      all.checks.push(...checks)
      all.warnings.push(...blockWarnings(reader.timeMs, Date.now()), ...new Set(warnings))
      unchecked.delete(reader.chain)
    })
  return { ...all, unchecked: [...unchecked] }
}

/** Compares verified evidence with a chain: for all its targets there, or for the one at `only`. */
export async function checkEvidence(reader: ChainReader, replay: Replay, only?: Address): Promise<Findings> {
  const { evidence } = replay
  const deployment = evidence.deployment.id
  const targets = targetsOf(evidence).filter(({ chain, receiver }) => chain === reader.chain && (!only || lower(receiver) === only))
  const { checks, warnings }: Findings = { checks: [], warnings: [] }
  if (targets.length === 0) {
    const place = only ? `${only} on ${reader.chain}` : `${reader.chain}, the chain of this RPC node`
    checks.push(check('chain_target', false, `It is of deployment ${deployment}, in a version that does not write to ${place}.`))
  }
  for (const target of new Map(targets.map((one) => [one.anchor, one])).values()) {
    const { anchor, chain } = target
    if (await isReleasedAnchor(reader, anchor)) {
      const committees = await readCommittees(reader, { anchor, deployment })
      checks.push(await checkCommittee(reader, replay, target, committees))
      warnings.push(...committeeWarnings(committees))
    } else checks.push(check('chain_committee', false, `There is no released anchor at ${anchor} on ${chain}.`))
  }
  for (const target of targets) {
    const { receiver } = target
    const { code, feed } = await readContracts(reader, receiver)
    if (feed) {
      checks.push(checkWriter(evidence, target, feed), checkController(evidence, target, feed))
      warnings.push(...contractWarnings(receiver, feed))
    } else if (target.feed && code !== 'feed') checks.push(check('chain_writer', false, `${receiver}: ${NOT_A_FEED[code]}`))
    else warnings.push(`${receiver} is not a feed, so it was not checked who else can call it.`)
  }
  return { checks, warnings }
}

async function checkCommittee(
  reader: ChainReader,
  { evidence, tail }: Replay,
  target: Target,
  committees: Committees,
): Promise<ChainCheck> {
  const { chain, anchor, setVersion } = target
  const { current, earlier } = committees
  const fail = (detail: string) => check('chain_committee', false, detail)
  const members = membersOf(evidence)
  const { q, n } = quorumOf(members.length)
  // The evidence of a failed run is valid without signatures, and anyone can list a committee’s addresses in one. Without a replay, only a
  // report ties signatures to this run.
  const slots = tail ? [OUTCOME_SLOT] : evidence.reports.map(({ slot }) => slot)
  if (!slots.some((slot) => isSignedByQuorum(evidence, slot)))
    return fail('No quorum signed this run. Use the evidence of a run that succeeded.')
  if (!current) return fail(`The deployment has no committee on ${chain}.`)
  if (!earlier) return fail(`The committee on ${chain} was replaced so often that it is unknown whether earlier ones can still write.`)
  const hash = signersHash(members)
  if (current.hash === hash) return check('chain_committee', true, `${q} of ${n} keys, version ${current.version} on ${chain}`)
  const now = `The committee on ${chain} is version ${current.version}: ${describeMembers(current)}.`
  const stated = await readSet(reader, { anchor, deployment: evidence.deployment.id }, setVersion)
  return fail(stated.signersHash === hash ? `They were version ${setVersion}, and have been replaced. ${now} Use newer evidence.` : now)
}

function checkWriter({ deployment }: Evidence, { anchor, receiver, group }: Target, feed: FeedState): ChainCheck {
  const describe = (writer: Address, through: Address | undefined) => `${lower(writer)}${through ? ` through the group ${through}` : ''}`
  const signed = describe(forwarderAddress({ anchor, deployment: deployment.id }), group)
  const found = describe(feed.writer, feed.group?.address)
  return check('chain_writer', found === signed, `${receiver} is written by ${found}${found === signed ? '' : `, instead of ${signed}.`}`)
}

function checkController(evidence: Evidence, { chain, receiver }: Target, { controller, group }: FeedState): ChainCheck {
  const signed = termsIn(evidence).chains?.[chain]?.controller ?? zeroAddress
  const other = [controller, group?.controller].find((account) => account && account.address !== signed)
  if (!other) return check('chain_controller', true, `${receiver} is controlled by ${describeAccount(controller)}`)
  const subject = other === controller ? receiver : `The group of ${receiver}`
  return check('chain_controller', false, `${subject} is controlled by ${describeAccount(other)}, but the owner signed ${signed}.`)
}
