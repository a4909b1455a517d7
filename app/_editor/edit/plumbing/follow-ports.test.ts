import { expect, it } from 'vitest'
import { SET_PRICE, withCondition, withPrice } from './builder.fixture'

const WRITE = 'contract-write'
const withWrite = (config = SET_PRICE) => withCondition().add(WRITE, config)
const valuesOf = (builder: ReturnType<typeof withWrite>) => builder.wires().filter((wire) => /> contract-write\.(?!run)/.test(wire))

it('removes the wire of a parameter that is gone, in the same undo step', () => {
  const builder = withWrite()
  const before = builder.graph()
  builder.set(WRITE, 'signature', 'payout()')
  expect(valuesOf(builder)).toEqual([])
  expect(builder.errors()).toEqual([])
  builder.state().undo()
  expect(builder.graph()).toBe(before)
})

it('keeps the wires while a signature is being typed, invalid or empty', () => {
  const builder = withWrite()
  const wires = builder.wires()
  expect(builder.type(WRITE, 'signature', 'setPrice()').wires()).toEqual(wires)
  for (const text of ['setPrice(uint', '', SET_PRICE.signature]) expect(builder.set(WRITE, 'signature', text).wires()).toEqual(wires)
})

it.each([
  ['setRain(uint256 mm)', ['auto-agree.value > contract-write.mm']],
  ['report(string city, int256 mm)', ['auto-agree.value > contract-write.mm']],
  ['update(uint256 low, uint256 high)', []],
  ['settle(uint256 gameId)', []],
  ['pay(uint256 value)', []],
  ['payout(uint256 amount)', []],
  ['close(uint256 deadline)', []],
  ['transfer(address to, uint256 sum)', []],
])('wires the tested value to %s as %j', (signature, wires) => {
  for (const first of [SET_PRICE, { signature: 'payout()' }])
    expect(valuesOf(withWrite(first).set(WRITE, 'signature', signature))).toEqual(wires)
})

it('wires a call that was added unfinished once its function is chosen', () => {
  for (const builder of [withCondition(), withPrice()]) {
    expect(valuesOf(builder.add(WRITE))).toEqual([])
    expect(valuesOf(builder.set(WRITE, 'signature', SET_PRICE.signature))).toEqual(['auto-agree.value > contract-write.price'])
    expect(builder.errors()).toEqual([])
  }
})
