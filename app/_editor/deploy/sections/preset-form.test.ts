import { expect, test } from 'vitest'
import { presetForm, retarget } from './preset-form'

const [A, B] = ['eip155:1', 'eip155:8453']
const offered = [{ id: A }, { id: B }]
const on = (chain, contract, fields) => ({ chain, contract, ...fields })

test.each([
  ['a feed follows the chosen chain', { feed: {} }, on(A, 'feed'), [B], [on(B, 'feed')]],
  ['a contract’s address stays only on its own chain', {}, on(A, '0x12'), [A, B], [on(A, '0x12'), on(B, '')]],
  ['a Safe stays on its chain', { account: { chain: A } }, on(A, 'safe'), [B], [on(A, 'safe')]],
  ['a chain that is not offered changes nothing', { feed: {} }, on(A, 'feed'), ['eip155:404'], [on(A, 'feed')]],
])('%s', (_, point, target, chains, write) => {
  expect(retarget({ write: [target] }, chains, [{ node: 'write', ...point }], offered)).toEqual({ write })
})

test.each([
  ['a feed', { feed: {} }, [on(B, 'feed'), on(A, '0x12', { feed: true })], true],
  ['a call', {}, [on(B, '0x12')], true],
  ['a feed that was a call', { feed: {} }, [on(B, 'feed'), on(A, '0x12')], false],
  ['a call that was a feed', {}, [on(B, 'feed')], false],
])('saved targets are restored only if they still fit: %s', (_, point, write, isRestored) => {
  const form = { targets: { write: [on(A, 'initial')] } }
  const { targets } = presetForm(form, { chains: [], saved: { targets: { write } } }, [{ node: 'write', ...point }], offered)
  expect(targets).toEqual(isRestored ? { write } : form.targets)
})
