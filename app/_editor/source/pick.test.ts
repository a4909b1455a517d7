import { describe, expect, it } from 'vitest'
import type { Location } from '@/bricks/kit/confirmed/source'
import { openResponse, proposeSource, type SourceChoices } from '@/engine/workflow/source'
import { describeConfirmed } from './describe-confirmed'
import { type PickMode, pickColumn, pickField, pickRows } from './pick'
import { readGuardForm } from './settings/guard-form'
import { withTotalRow } from './settings/row-settings'

/** The step after some choices, with the clicks that lead on from it. */
function stepOn(text: string, choices: SourceChoices = {}) {
  const { confirmed, result, rows } = proposeSource(text, choices, { nowMs: 0 })
  const choosing = { choices, confirmed }
  return {
    value: result?.value,
    sentences: confirmed && describeConfirmed(confirmed, 'sum'),
    click: (mode: PickMode, ...location: Location) => stepOn(text, pickField(choosing, mode, openResponse(text).source, location)),
    clickColumn: (name: string) => stepOn(text, pickColumn(choosing, [], [name])),
    read: (take: NonNullable<SourceChoices['take']>) => stepOn(text, pickRows(choosing, take, result?.valuePaths[0])),
    total: (label: string | undefined) => stepOn(text, { ...choices, ...withTotalRow(rows, label) }),
  }
}

const WALLETS = 'Wallet,Chain,Balance\nHot,eth,10\nCold,eth,7\nVault,dot,100\n'

describe('clicks on a response', () => {
  it('read one row for a cell, and all rows for a column', () => {
    const cold = stepOn(WALLETS).click('value', 1, 'Balance')
    expect([cold.value, cold.sentences?.[0]]).toEqual(['7', 'Reads “Balance” in the row where Wallet is Cold.'])
    expect(cold.clickColumn('Balance').value).toBe('117')
  })

  it('drop the filter of one row for a sum, and find a row again afterwards', () => {
    const sum = stepOn(WALLETS).click('value', 1, 'Balance').read('all')
    expect([sum.value, sum.read('one').value, sum.click('where', 0, 'Chain').value]).toEqual(['117', '10', '17'])
  })

  it('keep a former total out of the sum', () => {
    const unchecked = stepOn('Wallet,Balance\nHot,10\nCold,7\nTotal,17\n').total(undefined)
    expect([unchecked.value, unchecked.sentences?.[1]]).toEqual(['17', 'Leaves out “Total”.'])
  })

  it('keep the condition when the value changes', () => {
    const match = '{"status":"FT","home":2,"away":1}'
    const { value, sentences } = stepOn(match).click('when', 'status').click('value', 'away')
    expect([value, sentences?.[1]]).toEqual(['1', 'There is no value until status is FT.'])
  })
})

describe('the guards of the step', () => {
  const proposed = { maxAgeMs: 3_600_000, range: { min: '20', max: '500' } }

  it('are added as proposed, unless they are edited or turned off', () => {
    expect(readGuardForm(proposed, {}, '100').guards).toEqual(proposed)
    expect(readGuardForm(proposed, { age: { text: '2', unit: 'd' }, hasRange: false }, '100').guards).toEqual({ maxAgeMs: 172_800_000 })
  })

  it('report what cannot be a limit, instead of dropping the guard', () => {
    for (const min of ['-', '1,000', '600']) expect(readGuardForm(proposed, { range: { min, max: '500' } }, '100').rangeError).toBeDefined()
    for (const text of ['', '0', 'soon']) expect(readGuardForm(proposed, { age: { text, unit: 'h' } }, '100').ageError).toBeDefined()
  })
})
