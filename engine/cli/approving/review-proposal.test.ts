import { zeroAddress } from 'viem'
import { expect, test } from 'vitest'
import { canonicalJson } from '../../../bricks/kit'
import { ownerActSchema } from '../../protocol/deploy/act'
import { authorize, verifyKeyChanges } from '../../protocol/deploy/approvers/authorize'
import { compareVersions } from '../../protocol/deploy/approvers/compare-versions'
import { upgradeFieldsOf } from '../../protocol/deploy/approvers/draft-upgrade'
import { pinOf } from '../../protocol/deploy/approvers/key-changes'
import { deploymentIdOf } from '../../protocol/deploy/deployment-id'
import { draftTransfer } from '../../protocol/deploy/draft-transfer'
import { termsActRef } from '../../protocol/deploy/transfer'
import { approvedBy, approversNamed, TWO_OF_THREE } from '../../runtime/testing/approvers.fixture'
import { bundleOf, createOwner, feedGraph } from '../../runtime/testing/installation.fixture'
import { readBundle } from '../../workflow/bundle/make-bundle'
import { draftReplacement, findOfflineBase } from './draft-replacement'
import { formatDifference } from './format-difference'
import { listWarnings, reviewLines } from './print-review'
import { readProposalLink } from './proposal-link'
import { isSameRequest } from './propose'
import { reviewProposal } from './review-proposal'

const [owner, heir] = [createOwner('here'), createOwner('here', 'heir')]
const operator = `0x${'11'.repeat(20)}`
const bundle = bundleOf(feedGraph('https://example.com'))
const otherBundle = bundleOf(feedGraph('https://example.org'))
const terms = {
  bundleId: bundle.id,
  targets: { write: [{ chain: 'eip155:1', contract: 'feed' }] },
  committee: { operators: [{ name: 'Ada', address: operator }] },
  chains: { 'eip155:1': { controller: zeroAddress } },
  stakePha: 1,
  validityMs: 60_000,
  approvers: TWO_OF_THREE,
}

function sign(fields, signer = owner) {
  const text = { version: 'terms' in fields ? 3 : 2, name: 'Feed', address: signer.key }
  return signer.sign(ownerActSchema.parse({ text, instance: 'here', owner: signer.key, expiryMs: 0, ...fields }))
}
const first = sign({ action: 'deploy', nonce: 0, founders: [operator], terms })
const id = deploymentIdOf(first.act)
const keyChanges = [first]

function upgrade(signedAct, change, nextNonce = signedAct.act.nonce + 1) {
  const next = { ...terms, ...change }
  const fields = upgradeFieldsOf({ signedAct, keyChanges, earlierActs: [] }, { owner: owner.key, nextNonce }, next)
  return sign({ action: 'upgrade', deployment: id, terms: next, ...fields })
}
const second = approvedBy(upgrade(first, { stateFrom: 0 }), 'A', 'B')
const running = { signedAct: second, bundle: bundle.text, keyChanges }
const proposal = { signed: upgrade(second, { bundleId: otherBundle.id }), bundle: otherBundle.text, running }
const transfer = approvedBy(
  sign({ action: 'transfer', nonce: 5, instance: 'there', deployment: id, move: 1, termsAct: termsActRef(second.act), status: 'running' }),
  'A',
  'C',
)

test('a review lists the differences, and counts only valid approvals', async () => {
  const [a, b] = approvedBy(proposal.signed, 'A', 'B').approvals
  const approvals = [a, a, { ...b, signature: a.signature }, ...approvedBy(proposal.signed, 'Stranger').approvals]
  const review = await reviewProposal({ ...proposal, signed: { ...proposal.signed, approvals } })
  expect(review.approvals).toEqual([a])
  const lines = reviewLines(review, ['Same.\nApprovals: 2\u001b[2J'])
  expect(lines).toContainEqual(expect.stringMatching(/^ {2}~ bricks.fetch.config.url: "https:..example.com.*" → "https:..example.org/))
  expect(lines).toContain('  Same.\\u{a}Approvals: 2\\u{1b}[2J')
})

test('a review begins with an abandoned feed, which it finds from the signed versions alone', async () => {
  const graph = feedGraph('https://example.com')
  const nodes = graph.nodes.map((node) => (node.id === 'write' ? { ...node, config: { ...node.config, description: 'Other' } } : node))
  const moved = bundleOf({ ...graph, nodes })
  const review = await reviewProposal({ signed: upgrade(second, { bundleId: moved.id }), bundle: moved.text, running })
  expect(review.consequences[0]).toMatchObject({ needsAcceptance: true, cause: expect.stringContaining('the description changes') })
  expect(reviewLines(review, undefined).slice(0, 5).join('\n')).toMatch(/Breaks consumers: .* will keep its last value forever/)
})

test.each([
  [{}, false],
  [{ stakePha: 2 }, false],
  [{ stateFrom: 0 }, true],
  [{ approvers: approversNamed(1, 'A') }, true],
])('a replacement of the owner with %j verifies, and has a warning to accept: %s', async (change, isWarned) => {
  const next = { ...terms, ...change }
  const fields = upgradeFieldsOf({ ...running, earlierActs: [] }, { owner: heir.key, nextNonce: 0 }, next)
  const signed = sign({ action: 'upgrade', deployment: id, terms: next, ...fields }, heir)
  const { consequences } = await reviewProposal({ signed, running })
  expect(consequences.some(({ result, needsAcceptance }) => needsAcceptance && result.includes('also changes'))).toBe(isWarned)
})

test('a review survives bricks that this release lacks', async () => {
  const steps = bundle.content.plan.steps.map((step) => ({ ...step, version: 99 }))
  const newer = readBundle(canonicalJson({ ...bundle.content, plan: { steps } }))
  const { consequences } = await reviewProposal({ signed: upgrade(second, { bundleId: newer.id }), bundle: newer.text, running })
  expect(consequences[0]).toMatchObject({ needsAcceptance: true, cause: expect.stringContaining('has no brick') })
})

test('a review warns about a repeated reset of the state, and about other approvers', async () => {
  const signed = upgrade(second, { stateFrom: 0, approvers: approversNamed(1, 'A') })
  expect(reviewLines(await reviewProposal({ signed, running }), undefined).filter((line) => line.startsWith('WARNING'))).toEqual([
    expect.stringContaining('Who must approve'),
    expect.stringContaining('The state is reset'),
  ])
})

test.each([
  ['an altered act', { signed: { ...proposal.signed, act: { ...proposal.signed.act, expiryMs: 1 } } }, 'changed after signing'],
  ['a stranger’s act', { signed: sign({ action: 'close', nonce: 9, deployment: id }, heir) }, 'another owner'],
  ['a harmless bundle instead of the signed one', { bundle: bundle.text }, 'has the id'],
  ['the proposed bundle as the running one', { running: { ...running, bundle: otherBundle.text } }, 'has the id'],
  ['another running version', { running: { ...running, signedAct: first } }, 'another version'],
  ['a running version without approvals', { running: { ...running, signedAct: upgrade(first, { stateFrom: 0 }) } }, 'needs 2'],
  ['a transfer of another version', { signed: transfer, running: { ...running, signedAct: first } }, 'another version'],
  ['another name', { signed: sign({ action: 'close', nonce: 9, deployment: id, text: { ...transfer.act.text, name: 'Test' } }) }, 'name'],
])('a proposal with %s is refused', async (_, change, reason) => {
  const fault = { code: 'proposal_invalid', message: expect.stringContaining(reason) }
  await expect(reviewProposal({ ...proposal, ...change })).rejects.toMatchObject(fault)
})

/** Returns each way to change or remove one value of a document. */
function mutationsOf(value) {
  if (typeof value !== 'object' || value === null) return [`${value}1`]
  return Object.entries(value).flatMap(([key, inner]) =>
    Array.isArray(value)
      ? [value.toSpliced(Number(key), 1), ...mutationsOf(inner).map((changed) => value.with(Number(key), changed))]
      : mutationsOf(inner).map((changed) => ({ ...value, [key]: changed })),
  )
}

test('no change of the terms or of the bundle goes unlisted, also in a field that is added later', () => {
  const { approvers, ...others } = { ...terms, future: { policy: ['strict'] } }
  const versionOf = (document) => ({
    act: { ...first.act, terms: { ...document.terms, approvers } },
    bundle: { content: document.content },
  })
  const document = { terms: others, content: bundle.content }
  const mutations = mutationsOf(document)
  expect(mutations.length).toBeGreaterThan(50)
  expect(compareVersions(versionOf(document), versionOf(document))).toEqual([])
  for (const changed of mutations) expect(compareVersions(versionOf(document), versionOf(changed)), canonicalJson(changed)).not.toEqual([])
})

test('a brick cannot hide behind another one with the same id', () => {
  const { steps } = bundle.content.plan
  const doubled = readBundle(canonicalJson({ ...bundle.content, plan: { steps: [steps[1], ...steps] } }))
  expect(() => compareVersions({ act: first.act, bundle }, { act: first.act, bundle: doubled })).toThrow('two bricks')
})

test('a value is shown in full, a script by its changed lines, and nothing is invisible', () => {
  const long = 'x'.repeat(500)
  expect(formatDifference({ path: ['a.b', 'c'], before: long, after: `${long}\u200b` })).toEqual([
    `~ "a.b".c: "${long}" → "${long}\\u{200b}"`,
  ])
  expect(formatDifference({ path: ['code'], before: 'a\nb\nc', after: 'a\nevil()\rb\nc' })).toEqual([
    '~ code:',
    '      1 | a',
    '  -   2 | b',
    '  +   2 | evil()\\u{d}b',
    '      3 | c',
  ])
})

test('a repeated request differs only in its nonce and expiry', () => {
  expect(isSameRequest(upgrade(second, {}).act, { ...upgrade(second, {}, 9).act, expiryMs: 5 })).toBe(true)
  expect(isSameRequest(upgrade(second, {}).act, upgrade(second, { stakePha: 2 }).act)).toBe(false)
})

test('a link keeps its base path', () => {
  expect(readProposalLink('https://example.com/phat/approve/ab12?x#y')).toEqual({ url: 'https://example.com/phat', id: 'ab12' })
  expect(() => readProposalLink('https://example.com/deployments/ab12')).toThrow('whole link')
})

test('an offline replacement keeps the version and its transfer valid, and lets only the new owner draft a transfer', async () => {
  const { instance, ...base } = await findOfflineBase({ signedAct: second, keyChanges }, [first, transfer])
  const account = { owner: heir.key, address: heir.key }
  const signed = approvedBy(heir.sign(draftReplacement(base, account, { instance, nonce: 0, expiryMs: 0 })), 'B', 'C')
  expect(signed.act.instance).toBe('there')
  expect((await reviewProposal({ signed, running })).differences).toEqual([{ path: ['owner'], before: owner.key, after: heir.key }])
  const keys = { id, owner: heir.key, keyChanges: [first, signed] }
  await verifyKeyChanges(keys)
  for (const earlier of [second, transfer]) await authorize(earlier, keys)

  const offer = { ...keys, name: 'Feed', move: 2, status: 'running', signedAct: signed }
  const draft = (change, who = account) => draftTransfer({ ...offer, ...change }, { instance: 'next', ...who }, { nonce: 2e7, expiryMs: 0 })
  expect(await draft({})).toMatchObject({ owner: heir.key, termsAct: termsActRef(signed.act) })
  const former = { owner: owner.key, address: owner.key }
  const unapproved = heir.sign(signed.act)
  for (const attempt of [
    () => draft({ keyChanges: undefined }),
    () => draft({ signedAct: unapproved, keyChanges: [first, unapproved] }),
    () => draft({ signedAct: second }, former),
  ])
    await expect(attempt()).rejects.toMatchObject({ code: 'reply_unexpected' })
})

test('an offline replacement follows a withheld key change with another bundle, and shows all that it sets', async () => {
  const approvers = approversNamed(2, 'A', 'B', 'D')
  const third = approvedBy(upgrade(second, { stakePha: 7 }), 'A', 'B')
  const next = { ...terms, approvers, bundleId: otherBundle.id }
  const fields = upgradeFieldsOf({ signedAct: third, keyChanges, earlierActs: [pinOf(third)] }, { owner: owner.key, nextNonce: 3 }, next)
  const withheld = approvedBy(sign({ action: 'upgrade', deployment: id, terms: next, ...fields }), 'A', 'B')
  const { instance, ...base } = await findOfflineBase({ signedAct: second, keyChanges }, [withheld, third, withheld])
  const signed = heir.sign(draftReplacement(base, { owner: heir.key, address: heir.key }, { instance, nonce: 0, expiryMs: 0 }))
  expect(signed.act.terms).toEqual({ ...terms, stakePha: 7, approvers })
  const review = await reviewProposal({ signed, bundle: bundle.text, running: { signedAct: withheld, keyChanges: [first, withheld] } })
  const shown = new RegExp(`ALL terms.*Operators: ${operator}.*Approvers: 2 of.*Bundle: ${bundle.id}.*running bundle is missing`, 's')
  expect(reviewLines(review, undefined).join('\n')).toMatch(shown)
})

test.each([
  ['a newer workflow', second, [approvedBy(proposal.signed, 'A', 'B')], 'newer version'],
  ['an act without approvals', second, [owner.sign(transfer.act)], 'needs 2'],
  ['no transfer after a recovery', approvedBy(sign({ ...upgrade(second, {}, 6).act, instance: 'there' }), 'A', 'B'), [], 'recovered'],
])('an offline replacement is refused with %s', async (_, signedAct, others, reason) => {
  await expect(findOfflineBase({ signedAct, keyChanges }, others)).rejects.toThrow(reason)
})

test('a release is reviewed only against the version that it names', async () => {
  const ranges = [{ node: 'limit', name: 'BTC/USD', min: '35', max: '100' }]
  const review = (termsNonce: number) =>
    reviewProposal({ signed: sign({ action: 'release', nonce: 9, deployment: id, termsNonce, ranges, untilMs: 0 }), running })
  expect(reviewLines(await review(second.act.nonce), undefined).join('\n')).toContain('through the jump limit')
  await expect(review(8)).rejects.toThrow('another version')
})

test('an approver is warned if the operators take over a state', () => {
  const differences = [{ path: ['terms', 'carriesState'] }]
  expect(listWarnings({ act: { action: 'upgrade', terms }, differences })).toEqual([expect.stringContaining('cannot verify')])
})

test.each([
  [{ slot: 0 }, /slot 0 of the run \w+ again(?!.*made twice)/],
  [{ slot: 0, unpaid: true }, /declares it unpaid.*made twice/],
  [{ slot: -1, paydayMs: Date.UTC(2026, 0, 31) }, /missed payday of 2026-01-31/],
])('the review of a retry with %j says what it would pay', async (fields, said) => {
  const signed = sign({ action: 'retry', nonce: 1, deployment: id, run: id, ...fields })
  const reviewed = await reviewProposal({ signed, running: { signedAct: first, keyChanges, bundle: bundle.text } })
  expect(reviewLines(reviewed, undefined).join('\n')).toMatch(said)
})
