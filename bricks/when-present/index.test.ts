import { expect, it } from 'vitest'
import { outputTypes, parseType, type Value } from '../kit'
import { runBrick } from '../kit/run-brick.fixture'
import whenPresent from '.'

it.each<Value>(['0', '', false, '2-1'])('passes %j on', async (value) => {
  expect((await runBrick(whenPresent, { inputs: { value } })).outputs).toEqual({ value })
})

it('skips with its reason while the value is null', async () => {
  const ran = await runBrick(whenPresent, { config: { reason: 'Not finished.' }, inputs: { value: null } })
  expect([ran.outputs, ran.reasons]).toEqual([{}, ['Not finished.']])
})

it('outputs a type that cannot be missing', () => {
  expect(outputTypes(whenPresent, {}, { value: parseType('decimal(USD)?') })).toEqual({ value: 'decimal(USD)' })
})

it('passes its value on only while the condition is not null', async () => {
  const run = async (condition: Value) =>
    (await runBrick(whenPresent, { config: { waitFor: 'condition' }, inputs: { value: '7', condition } })).outputs
  expect([await run('open'), await run(null)]).toEqual([{ value: '7' }, {}])
})
