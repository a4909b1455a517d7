import { describe, expect, test } from 'vitest'
import { drawCommittee } from '../../protocol/committee/draw'
import { epochDigest } from '../../protocol/committee/epoch-seal'
import { makeRoster } from '../../protocol/committee/roster'
import { epochMs } from '../../protocol/schedule/due'
import { rosterOf } from '../../simulator/roster'
import { seededKey } from '../testing/seed.fixture'
import { checkCommittee } from './check-committee'
import { checkRandomness } from './check-randomness'
import { ACCEPTED, CHAIN, EPOCH, keyAt, nodeDeps, REGISTRARS, STRANGER, simulatedDeps, vault, verdictOf, word } from './fake-deps.fixture'
import { drawOf, taskOf, termsOf, upgradeOf, withPrepared, withRun } from './task.fixture'
import { drawnIndexes } from './verify-terms'

const [drawn, named] = [taskOf('drawn'), taskOf('named')]
const { id } = drawn.deployment
const terms = termsOf(drawn)
const check = (task, deps = simulatedDeps()) => verdictOf(checkCommittee(task, termsOf(task), deps))
const withCommittee = (task, change) => withPrepared(task, { committee: { ...task.prepared.committee, ...change } })

describe('a committee', () => {
  const { members } = drawn.prepared.committee
  const [first, ...rest] = members
  const [operator, ...operators] = named.prepared.committee.members
  const NOT_DRAWN = 'The committee is not the one that was drawn.'
  const NOT_NAMED = 'The committee is not the list of operators that the owner signed.'
  const OTHER_QUORUM = 'The quorum is not that of the committee’s size.'

  test('is accepted as drawn, in any order, or as the owner named it', async () => {
    expect(await check(drawn)).toBe(ACCEPTED)
    expect(await check(withCommittee(drawn, { members: members.toReversed() }))).toBe(ACCEPTED)
    expect(await check(named, nodeDeps())).toBe(ACCEPTED)
  })

  test.each([
    ['lacks a member', drawn, { members: rest }, NOT_DRAWN],
    ['has a member twice', drawn, { members: [rest[0], ...rest] }, NOT_DRAWN],
    ['was drawn for another epoch', drawn, { members: drawOf(terms, id, EPOCH - 1).members }, NOT_DRAWN],
    ['was drawn for another deployment', drawn, { members: drawOf(terms, word('other'), EPOCH).members }, NOT_DRAWN],
    [
      'gives a member another address',
      drawn,
      { members: [...rest, { ...first, address: STRANGER }] },
      `Worker ${first.index} does not have the address ${STRANGER}.`,
    ],
    ['lacks an operator', named, { members: operators }, NOT_NAMED],
    ['gives an operator another address', named, { members: [{ ...operator, address: STRANGER }, ...operators] }, NOT_NAMED],
    ['claims another size', drawn, { n: 5 }, OTHER_QUORUM],
    ['claims another number of tolerated faults', drawn, { f: 0 }, OTHER_QUORUM],
    ['claims a smaller quorum', named, { q: 2 }, OTHER_QUORUM],
  ])('is refused if it %s', async (_, task, change, refusal) => {
    expect(await check(withCommittee(task, change))).toBe(refusal)
  })

  test('that was accepted is refused for another deployment, epoch or committee size', async () => {
    const deps = simulatedDeps()
    const { randomness, epochBlock, draw } = drawOf(terms, id, EPOCH - 1)
    for (const changed of [
      { ...drawn, deployment: { ...drawn.deployment, id: word('other') } },
      { ...withPrepared(withRun(drawn, { epoch: EPOCH - 1 }), { randomness, epochBlock }), draw },
      { ...drawn, signedAct: upgradeOf(drawn, 2, { committee: { n: 7, minConfidence: 5 } }) },
    ])
      expect([await check(drawn, deps), await check(changed, deps)]).toEqual([ACCEPTED, NOT_DRAWN])
    const unsealed = withPrepared(withRun(drawn, { epoch: 77 }), { randomness: word('block 77'), epochBlock: '77' })
    expect([await check(drawn, deps), await check(unsealed, deps)]).toEqual([ACCEPTED, expect.stringMatching(/^Only 0 of 3 gatekeepers/)])
  })

  test('is refused if its randomness is not a block’s hash', async () => {
    const randomness = word('chosen')
    expect(await check(withPrepared(drawn, { randomness }))).toBe(`Block ${EPOCH} of ${CHAIN} does not have the hash ${randomness}.`)
  })

  test('of simulated workers is refused by a node', async () => {
    expect(await check(drawn, nodeDeps())).toBe('A node accepts nothing that simulated workers were drawn for or have signed.')
  })
})

describe('an epoch’s seal', () => {
  const { randomness } = drawn.prepared
  const [one, two] = REGISTRARS

  /** Accepted seals are cached for the whole process, so each call makes a network of its own. */
  function sealedBy(signers, roster = null) {
    const deps = simulatedDeps()
    deps.vault.rosterSeed = seededKey('roster')
    const digest = epochDigest({ network: deps.vault.rosterSeed, epoch: EPOCH, randomness, roster: roster?.hash ?? null })
    const gatekeepers = signers.map((address) => ({ address, signature: keyAt(address).sign(digest) }))
    const members = drawCommittee({
      roster: roster?.entries ?? rosterOf(vault.rosterSeed, 60),
      policy: terms.committee,
      deployment: word('sealed'),
      epoch: EPOCH,
      randomness,
    })
    const claimed = { epoch: EPOCH, randomness, draw: { gatekeepers, roster: roster?.prove(members) ?? null } }
    return { members, claimed, draw: (change = {}) => drawnIndexes(deps, terms, word('sealed'), { ...claimed, ...change }) }
  }
  const only = (count, epoch = EPOCH) => `Only ${count} of 3 gatekeepers signed the roster and the randomness of epoch ${epoch}.`

  test('needs a majority of the registrars, each counted once', () => {
    expect(sealedBy([one, two]).draw()).toHaveLength(4)
    for (const signers of [[one], [one, one], [one, STRANGER]]) expect(() => sealedBy(signers).draw()).toThrow(only(1))
  })

  test('covers the epoch, the randomness and the roster, also after it has been accepted', () => {
    const roster = makeRoster(rosterOf(vault.rosterSeed, 60))
    const { draw, claimed, members } = sealedBy([one, two], roster)
    expect(draw()).toEqual(members.map(({ index }) => index).sort((a, b) => a - b))
    expect(() => draw({ epoch: EPOCH + 1 })).toThrow(only(0, EPOCH + 1))
    expect(() => draw({ randomness: word('chosen') })).toThrow(only(0))
    for (const other of [null, makeRoster(members).prove(members)])
      expect(() => draw({ draw: { ...claimed.draw, roster: other } })).toThrow(only(0))
  })

  test('draws nobody for terms that name operators', () => {
    expect(() => drawnIndexes(simulatedDeps(), termsOf(named), id, drawOf(terms, id, EPOCH))).toThrow(
      'The terms name operators, so no committee is drawn for them.',
    )
  })
})

describe('an epoch’s randomness', () => {
  const START_MS = EPOCH * epochMs

  function chainWith(...times) {
    const homeChain = crypto.randomUUID()
    const block = async (number) => {
      if (number < 0n) throw new Error('There is no block before the first.')
      return number < times.length ? { hash: word(`block ${number}`), timeMs: times[number] } : null
    }
    const deps = { homeChain, chains: new Map([[homeChain, { block }]]) }
    return (number, change = {}) =>
      verdictOf(checkRandomness({ epoch: EPOCH, randomness: word(`block ${number}`), block: number, ...change }, deps))
  }

  test('is the hash of the first block at or after the epoch’s start', async () => {
    const checkBlock = chainWith(0, START_MS - 1, START_MS, START_MS + 1)
    expect(await checkBlock(2n)).toBe(ACCEPTED)
    expect(await checkBlock(1n)).toBe(`Block 1 is not the first of epoch ${EPOCH}.`)
    expect(await checkBlock(3n)).toBe(`Block 3 is not the first of epoch ${EPOCH}.`)
    expect(await checkBlock(2n, { epoch: EPOCH + 1 })).toBe(`Block 2 is not the first of epoch ${EPOCH + 1}.`)
    expect(await checkBlock(2n, { randomness: word('chosen') })).toMatch(/^Block 2 of .* does not have the hash/)
    expect(await checkBlock(3n, { randomness: word('block 2') })).toMatch(/^Block 3 of .* does not have the hash/)
    expect(await checkBlock(1n)).toBe(`Block 1 is not the first of epoch ${EPOCH}.`)
    expect(await checkBlock(4n)).toMatch(/^Block 4 of .* does not have the hash/)
  })

  test('is the genesis hash of a chain that was created during the epoch', async () => {
    expect(await chainWith(START_MS + 5)(0n)).toBe(ACCEPTED)
  })
})
