import { expect, it } from 'vitest'
import { setConfig } from '../edit/config'
import { PAYOUT, withCondition } from '../edit/plumbing/builder.fixture'

const CALL = 'contract-write'
const withOnlyOnce = () => withCondition().add(CALL, PAYOUT).answer(CALL, 'once')

it('gives notice when Only once is switched to pass again, and none for the way back', () => {
  const { state, graph } = withOnlyOnce()
  state().configure(setConfig(graph(), 'once', ['rearm'], true))
  expect(state().weakening?.text).toBe('It can now run without Only once (Never a second time).')
  state().configure(setConfig(graph(), 'once', ['rearm'], false))
  expect(state().weakening).toBeUndefined()
})

it('asks how often a call happens that was duplicated with its Condition, but without its Only once', () => {
  const { state } = withOnlyOnce().duplicate('condition', CALL)
  expect(state().compiled.answers?.get('contract-write-2')?.isOpen).toBe(true)
})
