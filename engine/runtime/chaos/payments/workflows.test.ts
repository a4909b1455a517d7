import { zeroAddress } from 'viem'
import { expect, test } from 'vitest'
import { bricks } from '../../../../bricks'
import { WORKFLOWS } from './workflows.fixture'

test('the payment model has a workflow for every trigger brick', () => {
  const places = { origin: 'https://example.com', safe: zeroAddress, token: zeroAddress, payroll: zeroAddress, shop: zeroAddress }
  const starts = Object.values(WORKFLOWS).map((workflow) => workflow.bricks(places).find(([id]) => id === 'start')?.[1])
  expect(new Set(starts)).toEqual(new Set(bricks.filter(({ kind }) => kind === 'trigger').map(({ id }) => id)))
})
