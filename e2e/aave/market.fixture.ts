import { erc20Abi, type Hex, maxUint256, parseAbi, parseEther, parseUnits, zeroAddress } from 'viem'
import type { TestChain } from '../conformance/chain.fixture'
import { openArtifacts } from './artifacts.fixture'

const abi = parseAbi([
  'function getPool() view returns (address)',
  'function getPoolConfigurator() view returns (address)',
  'function getAssetPrice(address asset) view returns (uint256)',
  'function liquidationCall(address collateral, address debt, address borrower, uint256 debtToCover, bool receiveAToken)',
])
const POOL = 'protocol/pool/Pool.sol'
const CONFIGURATOR = 'protocol/pool/PoolConfigurator.sol'
const TOKEN = 'mocks/tokens/MintableERC20.sol'
const ONE_DOLLAR = parseUnits('1', 8)
const LIQUIDITY = parseEther('1000000')
const VARIABLE_RATE = 2
/** The max loan to value, the liquidation threshold, and what a liquidator receives, in basis points. */
const COLLATERAL_TERMS = [7_500, 8_000, 10_500]
/** The optimal usage, and the variable rate’s base and two slopes. The other five are for stable rates, which are off. */
const INTEREST_TERMS = ['0.8', '0', '0.04', '0.75', '0', '0', '0', '0', '0'].map((rate) => parseUnits(rate, 27))

export type Market = Awaited<ReturnType<typeof createMarket>>

/** Creates an Aave market that lends a dollar token against a coin. The admin is also its lender and its liquidator. */
export async function createMarket(admin: TestChain, borrower: TestChain) {
  const { client } = admin
  const { attach, create } = openArtifacts(admin)
  const provider = await create('protocol/configuration/PoolAddressesProvider.sol', 'Test', admin.address)
  await provider.call('setACLAdmin', admin.address)
  const roles = await create('protocol/configuration/ACLManager.sol', provider.address)
  await provider.call('setACLManager', roles.address)
  await roles.call('addPoolAdmin', admin.address)
  await provider.call('setPoolImpl', (await create(POOL, provider.address)).address)
  await provider.call('setPoolConfiguratorImpl', (await create(CONFIGURATOR)).address)
  const proxyOf = (functionName: 'getPool' | 'getPoolConfigurator') => client.readContract({ address: provider.address, abi, functionName })
  const pool = attach(POOL, await proxyOf('getPool'))
  const configurator = attach(CONFIGURATOR, await proxyOf('getPoolConfigurator'))

  const coin = await create(TOKEN, 'Coin', 'TKN', 18)
  const dollar = await create(TOKEN, 'Dollar', 'USD', 18)
  const peg = await create('mocks/oracle/CLAggregators/MockAggregator.sol', ONE_DOLLAR)
  const oracle = await create(
    'misc/AaveOracle.sol',
    provider.address,
    [dollar.address],
    [peg.address],
    zeroAddress,
    zeroAddress,
    ONE_DOLLAR,
  )
  await provider.call('setPriceOracle', oracle.address)

  const interest = await create('protocol/pool/DefaultReserveInterestRateStrategy.sol', provider.address, ...INTEREST_TERMS)
  const tokenFields = async (field: string, name: string) => ({
    [`${field}Impl`]: (await create(`protocol/tokenization/${name}.sol`, pool.address)).address,
    [`${field}Name`]: name,
    [`${field}Symbol`]: name,
  })
  const reserve = {
    ...(await tokenFields('aToken', 'AToken')),
    ...(await tokenFields('stableDebtToken', 'StableDebtToken')),
    ...(await tokenFields('variableDebtToken', 'VariableDebtToken')),
    underlyingAssetDecimals: 18,
    interestRateStrategyAddress: interest.address,
    treasury: admin.address,
    incentivesController: zeroAddress,
    params: '0x',
  }
  const reserves = [coin, dollar].map(({ address }) => ({ ...reserve, underlyingAsset: address }))
  await configurator.call('initReserves', reserves)
  await configurator.call('configureReserveAsCollateral', coin.address, ...COLLATERAL_TERMS)
  await configurator.call('setReserveBorrowing', dollar.address, true)
  await dollar.call('mint', 2n * LIQUIDITY)
  await dollar.call('approve', pool.address, maxUint256)
  await pool.call('supply', dollar.address, LIQUIDITY, admin.address, 0)

  const liquidation = [coin.address, dollar.address, borrower.address, maxUint256, false] as const
  return {
    setFeed: (feed: Hex) => oracle.call('setAssetSources', [coin.address], [feed]),
    /** The coin’s price as the pool reads it, with 8 decimals. */
    price: () => client.readContract({ address: oracle.address, abi, functionName: 'getAssetPrice', args: [coin.address] }),
    async borrow(dollars: bigint, coins: bigint) {
      await coin.call('mint', coins)
      await coin.call('approve', pool.address, coins)
      await pool.call('supply', coin.address, coins, borrower.address, 0)
      await openArtifacts(borrower).attach(POOL, pool.address).call('borrow', dollar.address, dollars, VARIABLE_RATE, 0, borrower.address)
    },
    /** Rejects with Aave’s error code if the loan cannot be liquidated. */
    simulateLiquidation: () =>
      client.simulateContract({ account: admin.address, address: pool.address, abi, functionName: 'liquidationCall', args: liquidation }),
    liquidate: () => pool.call('liquidationCall', ...liquidation),
    seizedCoins: () => client.readContract({ address: coin.address, abi: erc20Abi, functionName: 'balanceOf', args: [admin.address] }),
  }
}
