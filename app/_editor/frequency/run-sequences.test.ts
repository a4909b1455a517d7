import { expect, it } from 'vitest'
import { bricks } from '@/bricks'
import type { Value } from '@/bricks/kit'
import { catalogueOf, dryCommittee, dryRun, type Graph } from '@/engine/core'
import { builderOf } from '../edit/plumbing/builder.fixture'
import { makeEmptyValue, makeValue } from '../response/make-value'
import { createEditorStore } from '../state/store'
import { keyValuesOf, proposeKey } from './key-values'

const NOW_MS = Date.now()
const CALL = 'contract-write'
const SETTLE = { signature: 'settle(uint256 matchId, string winner)' }

const matchOf = (id: number, minute: number, winner: string | null, status = 'ok') =>
  JSON.stringify({ status, match: { id, minute, winner } })
const fieldOf = (name: string) => ({ node: 'http-fetch', ports: { json: 'body' }, text: matchOf(1, 5, null), location: ['match', name] })

/** Runs a graph on each response with the state of the run before, and says which runs call. */
async function callsOf(graph: Graph, ...bodies: string[]): Promise<boolean[]> {
  let state: { version: number; values: Record<string, Value> } = { version: 0, values: {} }
  const calls: boolean[] = []
  for (const body of bodies) {
    const { report } = await dryRun({
      graph,
      catalogue: catalogueOf(bricks),
      members: dryCommittee('match', 4),
      rosterSize: 100,
      seed: 'match',
      httpOf: () => ({ request: async () => ({ status: 200, headers: {}, body, receivedAtMs: NOW_MS }) }),
      clock: { nowMs: () => NOW_MS },
      tick: () => 0,
      state,
      onOutcome(outcome) {
        if (outcome.kind !== 'fail') state = { version: outcome.stateVersion, values: outcome.state }
      },
    })
    calls.push((report?.slots.length ?? 0) > 0)
  }
  return calls
}

function withMatch() {
  const store = createEditorStore(bricks)
  const builder = builderOf(undefined, store).add('http-fetch', { url: 'https://sports.example.com/final' })
  function click(name: string): string {
    if (name === 'winner') makeEmptyValue(store, fieldOf(name), 'text')
    else makeValue(store, fieldOf(name))
    return `${[...store.getState().selection][0]}.value`
  }
  function answerPerId() {
    const { compiled, catalogue } = builder.state()
    builder.answer(CALL, 'per_value', proposeKey(keyValuesOf({ graph: builder.graph(), views: compiled.views, catalogue }, CALL))?.from)
  }
  const callAfterFullTime = (config: { signature: string }) => {
    click('minute')
    builder.add('condition', { operator: 'gte', right: '90' }).add(CALL, config)
  }
  return { builder, click, answerPerId, callAfterFullTime, kind: () => builder.state().compiled.answers?.get(CALL)?.kind }
}

it.each(['once', 'on_change'] as const)('does not use up “%s” while an argument is empty', async (choice) => {
  const { builder, click, callAfterFullTime, kind } = withMatch()
  callAfterFullTime(SETTLE)
  builder.answer(CALL, choice).wire(click('id'), `${CALL}.matchId`).wire(click('winner'), `${CALL}.winner`)
  const calls = await callsOf(builder.graph(), ...[null, 'Betis', null, 'Betis'].map((winner) => matchOf(1, 90, winner)))
  expect([kind(), calls]).toEqual([choice, [false, true, false, false]])
})

it.each(['before', 'after'])('does not use up an id while an argument is empty that is wired %s the answer', async (order) => {
  const { builder, click, answerPerId, callAfterFullTime, kind } = withMatch()
  callAfterFullTime(SETTLE)
  builder.wire(click('id'), `${CALL}.matchId`)
  if (order === 'after') answerPerId()
  builder.wire(click('winner'), `${CALL}.winner`)
  if (order === 'before') answerPerId()
  const responses = [
    matchOf(1, 80, 'Betis'),
    matchOf(1, 90, null),
    matchOf(1, 90, 'Betis'),
    matchOf(1, 91, 'Betis'),
    matchOf(2, 90, 'Celta'),
  ]
  expect([kind(), await callsOf(builder.graph(), ...responses)]).toEqual(['per_value', [false, false, true, false, true]])
  expect(builder.state().compiled.answers?.get(CALL)?.keyName).toBe('matchId')
  expect([builder.answer(CALL, 'on_change').errors(), kind(), builder.ofKind('flow').length]).toEqual([[], 'on_change', 2])
})

it('does not offer a value that may be empty as the one that must be new', () => {
  const { builder, click, callAfterFullTime } = withMatch()
  callAfterFullTime({ signature: 'payout()' })
  click('winner')
  const { compiled, catalogue } = builder.state()
  expect(keyValuesOf({ graph: builder.graph(), views: compiled.views, catalogue }, CALL).map(({ name }) => name)).toEqual(['minute'])
})

it('does not re-arm a call for the 0 in an error reply', async () => {
  const { builder, callAfterFullTime } = withMatch()
  callAfterFullTime({ signature: 'payout()' })
  builder.answer(CALL, 'on_change')
  const responses = [
    matchOf(1, 90, null),
    matchOf(0, 0, null, 'maintenance'),
    matchOf(1, 91, null),
    matchOf(2, 0, null),
    matchOf(2, 90, null),
  ]
  expect(await callsOf(builder.graph(), ...responses)).toEqual([true, false, false, false, true])
})

it('does not take an empty field for one that differs', async () => {
  const { builder, click } = withMatch()
  click('winner')
  builder.add('condition', { operator: 'ne', right: 'Betis' }).add(CALL, { signature: 'payout()' }).answer(CALL, 'once')
  expect(await callsOf(builder.graph(), ...[null, 'Betis', 'Celta'].map((winner) => matchOf(1, 90, winner)))).toEqual([false, false, true])
})
