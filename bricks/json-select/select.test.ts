import { expect, it } from 'vitest'
import { parseLossless } from '../kit'
import { runBrick } from '../kit/run-brick.fixture'
import jsonSelect from '.'

const select = async (json: string, path: string, config = {}) =>
  (await runBrick(jsonSelect, { config: { path, take: 'all', ...config }, inputs: { json: parseLossless(json) } })).outputs.value

const BALANCES = '$.data[*].balance'
const wallets = '{"data":[{"balance":10},{"error":"node timed out"},{"balance":30}]}'

it.each([
  ['{"message":"maintenance"}', BALANCES, 'there is no $.data'],
  ['{"data":null}', BALANCES, 'there is no $.data[*]'],
  ['{"data":[]}', BALANCES, 'the list is empty'],
  [wallets, '$.data[?@.balance && @.balance > 99].balance', 'no item passes the filter'],
  [wallets, '$.data[?@.balance > 0].balance', '$.data[1].balance is missing'],
  ['[{"v":1},{"v":"2"}]', '$[?@.v > 0].v', '$[1].v is not a number'],
  ['[{"chain":"eth","v":1},{"error":"down"}]', "$[?@.chain == 'eth'].v", '$[1].chain is missing'],
  [wallets, BALANCES, '1 of 3 items has no value: $.data[1].balance is missing'],
  [wallets, '$..balance', '$.data[1].balance is missing'],
  ['{"data":[{"balance":1},null,{"balance":null}]}', BALANCES, '2 of 3 items have no value'],
  ['[{"w":[{"v":1}]},{},{"w":[{}]}]', '$[*].w[*].v', '$[1].w is missing, $[2].w[0].v is missing'],
  ['{"a":{"v":1},"b":"down"}', '$.*.v', '$.b.v is missing'],
  ['{"bid":1}', "$['bid','ask']", '$.ask is missing'],
])('refuses %s at %s', async (json, path, message) => {
  await expect(select(json, path)).rejects.toThrow(message)
})

it('names the fields beside a missing one', async () => {
  const remedy = expect.stringContaining('The fields there are “bid”, “ask”.')
  await expect(select('{"data":[{"bid":1,"ask":2}]}', '$.data[0].last')).rejects.toMatchObject({ remedy })
})

it.each([
  ['[{"w":[{"v":1}]},{"w":[]}]', '$[*].w[*].v', {}, ['1']],
  ['{"ETH":[[1],[2]],"last":7}', '$.*[*][0]', {}, ['1', '2']],
  [wallets, '$.data[?@.balance].balance', {}, ['10', '30']],
  [wallets, BALANCES, { take: 'last' }, '30'],
  ['{"last":2}', "$['price','last']", { take: 'first' }, '2'],
  ['[1,null]', '$[*]', { as: 'json' }, [1, null]],
  [wallets, BALANCES, { ifMissing: 'skip' }, ['10', '30']],
  [wallets, BALANCES, { ifMissing: 'default', itemDefault: '0' }, ['10', '0', '30']],
  [wallets, '$.data[?@.balance && @.balance > 99].balance', { ifNone: 'empty' }, []],
  [wallets, '$.data[?@.balance > 20].balance', { take: 'one' }, '30'],
  [wallets, '$.data[?@.balance > 0].balance', { ifMissing: 'skip' }, ['10', '30']],
  ['[{"tag":"cold","v":1},{"v":2}]', "$[?@.tag == 'cold'].v", {}, ['1']],
  ['[{"type":"a","v":1},{"type":"b"}]', "$[?@.type == 'a' && @.v > 0].v", {}, ['1']],
  ['{}', BALANCES, { ifNone: 'default', defaultValue: '[]' }, []],
  ['{"a":null}', '$.a', { take: 'one', ifNone: 'default', defaultValue: '5' }, '5'],
])('reads %s at %s with %j', async (json, path, config, value) => {
  expect(await select(json, path, config)).toEqual(value)
})

it('does not take the item before the last one for the last', async () => {
  await expect(select('[{"v":1},{}]', '$[*].v', { take: 'last' })).rejects.toMatchObject({ code: 'item_missing' })
})

it('refuses a missing path even if an empty list is allowed', async () => {
  await expect(select('{}', BALANCES, { ifNone: 'empty' })).rejects.toMatchObject({ code: 'path_missing' })
})
