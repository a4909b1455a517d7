import { expect, it } from 'vitest'
import jsonSelect from './json-select'
import type { Brick, PortValues } from './kit'
import { runBrick } from './kit/run-brick.fixture'
import list from './list'
import { OPERATIONS } from './list/config'
import lookup from './lookup'
import parseNumber from './parse-number'
import previous from './previous'
import round from './round'
import time from './time'

type Settings = Record<string, unknown>
/** A brick, a mode, inputs for that mode, and other values for the settings that some mode hides. */
type Case = [Brick, Settings, PortValues, Settings]

const LIST = { formula: 'item + 1', order: 'desc', from: 1, take: 1, convention: 'upper', trim: '30', spread: 'sample', digits: 0 }
const TIME = { from: 'http', as: 'date', unit: 'ms', amount: '5', offset: '+02:00', clockChange: 'later' }
const NUMBERS = { value: ['1.5', '7', '2', '40'], weights: ['1', '1', '1', '1'] }

const cases: Case[] = [
  ...OPERATIONS.map((operation): Case => [list, { operation, formula: operation === 'filter' ? 'item > 2' : 'item' }, NUMBERS, LIST]),
  [time, { mode: 'parse' }, { value: '2026-03-01T12:00:00Z' }, TIME],
  ...['format', 'add', 'difference'].map((mode): Case => [time, { mode }, { value: 1_795_357_920_214, since: 0 }, TIME]),
  ...['digits', 'step'].map((to): Case => [round, { to }, { value: '1.234' }, { digits: 1, step: '0.5' }]),
  [parseNumber, { format: 'hex' }, { value: '0x1B' }, { decimalMark: 'comma', percent: 'fraction', suffixes: 'kMBT', brackets: true }],
  [jsonSelect, { as: 'text' }, { json: { price: '1.25' } }, { unit: 'USD', scale: 0, timeUnit: 's' }],
  [lookup, { table: { a: 'b' } }, { value: 'a' }, { unit: 'USD', otherwise: 'c' }],
  [previous, {}, { value: '1' }, { otherwise: '2' }],
]

it.each(cases.map(([brick, mode, inputs, others]) => ({ id: brick.id, brick, mode, inputs, others })))(
  '$id with $mode ignores the settings that its form hides',
  async ({ brick, mode, inputs, others }) => {
    const config: Settings = brick.config.parse(mode)
    const hidden = Object.entries(others).filter(([name]) =>
      [brick.settingConditions?.[name] ?? {}]
        .flat()
        .every((rule) => Object.entries(rule).some(([other, choices]) => !choices.includes(String(config[other])))),
    )
    expect(hidden).not.toEqual([])
    const changed = { ...mode, ...Object.fromEntries(hidden) }
    expect(await runBrick(brick, { config: changed, inputs })).toEqual(await runBrick(brick, { config: mode, inputs }))
  },
)
