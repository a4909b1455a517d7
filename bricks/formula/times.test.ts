import { expect, it } from 'vitest'
import { parseType } from '../kit'
import { runBrick } from '../kit/run-brick.fixture'
import formula from '.'

const NOW = Date.UTC(2027, 0, 5, 12)
const types = { now: 'time', unlock: 'decimal' }
const wires = { now: parseType('time'), unlock: parseType('decimal') }
const configOf = (expression: string) => formula.config.parse({ expression, inputs: types })
const run = (expression: string, unlock: string) => runBrick(formula, { config: configOf(expression), inputs: { now: NOW, unlock } })

it('refuses to compare a time with a number, and offers Unix seconds', async () => {
  const fixed = 'now >= fromUnixSeconds(unlock)'
  expect(formula.check?.({ config: configOf('now >= unlock'), inputs: wires, constants: {} })).toMatchObject([
    {
      code: 'time_unit',
      choices: [{ title: 'Read unlock as Unix seconds', path: 'expression', value: fixed }, { title: 'Read unlock as Unix milliseconds' }],
    },
  ])
  expect((await run(fixed, '1893456000')).outputs).toEqual({ result: false })
})

it('outputs a time as a time', async () => {
  const outputs = typeof formula.outputs === 'function' && formula.outputs({ config: configOf('now + seconds(3600)'), inputs: wires })
  expect(outputs).toEqual({ result: 'time' })
  expect((await run('now + seconds(3600)', '0')).outputs).toEqual({ result: 1_799_154_000_000 })
})
