import { expect, it } from 'vitest'
import { SET_PRICE, withCondition, withField, withPrice } from './builder.fixture'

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
  ['update(uint256 newPrice)', ['auto-agree.value > contract-write.newPrice']],
  ['report(string city, int256 _price)', ['auto-agree.value > contract-write._price']],
  ['pay(uint256 x)', []],
  ['setRain(uint256 mm)', []],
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

it.each([
  ['setTemperature(int256 tempMax)', 1],
  ['setTemperature(int256 temp)', 1],
  ['setTemperature(int256 tempMin)', 0],
  ['setWind(uint256 speed)', 0],
])('wires the tested field temp_max to %s only if the parameter is named after it', (signature, count) => {
  const builder = withField().set('json-select', 'path', '$.temp_max').add('condition', { right: '30' }).add(WRITE)
  expect(valuesOf(builder.set(WRITE, 'signature', signature))).toHaveLength(count)
})
