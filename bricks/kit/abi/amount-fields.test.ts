import { expect, it } from 'vitest'
import { amountScales, isNonAmountName } from './amount-fields'
import { decimalsOfNonAmounts } from './migrate'
import { readEvent, readFunction } from './signature'
import { fieldsOf, scaleOfField } from './values'

it('recognizes ids, ticks, counters and times by name', () => {
  const names =
    `id tokenId tokenIDs _pid token_id proposalID logIndex nonce tick tickLower tickSpacing sqrtPriceX96 feeGrowthGlobal0X128 roundId
    answeredInRound updatedAt blockTimestampLast timeStamp deadline validUntil validTo voteStart blockNumber decimals id0
    validAfter tickAfter sqrtPriceX96After lastUpdated lastUpdate destinationDomain destChainSelector borrowRateMode feeBps`.split(/\s+/)
  expect(names.filter((name) => !isNonAmountName(name))).toEqual([])
})

it('takes every other name for an amount', () => {
  const names =
    `value wad amount0 amount0In paid bid liquidity answer value0 rewardPerBlock balanceAtEpoch pricePerTick tickSize ticketPrice
    liquidityIndex variableBorrowIndex discount startPrice indexPrice
    balanceBefore balanceAfter totalSupplyAfter liquidityAfter balanceAfterEpoch rewardsThisPeriod`.split(/\s+/)
  expect(names.filter(isNonAmountName)).toEqual([])
})

it.each([
  ['int256 amount0, int256 amount1, uint160 sqrtPriceX96, int24 tick', 18, { amount1: 6 }, [18, 6, 0, 0]],
  ['uint256 amount, uint24 fee', 18, {}, [18, 0]],
  ['uint256 amount, uint24 fee, uint32 minFinalityThreshold', 6, {}, [6, 0, 0]],
  ['uint256 total, int16 temperature', 2, {}, [2, 2]],
  ['uint40 ratePerSecond', 18, {}, [18]],
  ['uint256 index', 9, {}, [9]],
  ['uint256 index, uint256 amount', 9, {}, [0, 9]],
  ['uint112, uint112, uint32', 6, {}, [6, 6, 0]],
  ['uint32', 6, {}, [6]],
  ['uint256 id, int16 temperature', 2, {}, [0, 2]],
  ['uint256[] ids, uint256[] values', 18, {}, [0, 18]],
  ['uint256 index', 0, { index: 27 }, [27]],
])('scales (%s) with %i decimals and the overrides %j', (returns, decimals, decimalsOf, expected) => {
  const { outputs } = readFunction(`f() returns (${returns})`)
  const scales = amountScales(outputs, { decimals, decimalsOf })
  expect(outputs.map((field) => scaleOfField(field, scales))).toEqual(expected)
})

it('decides for each field of a struct', () => {
  const { inputs } = readEvent('Filled((uint256 id, uint256[] amounts) order)')
  const settings = { decimals: 6, decimalsOf: {} }
  expect(fieldsOf(inputs, { order: { id: 7n, amounts: [1_500_000n] } }, amountScales(inputs, settings))).toEqual({
    order: { id: '7', amounts: ['1.5'] },
  })
  expect(Object.keys(decimalsOfNonAmounts(inputs, settings))).toEqual(['id'])
})
