import type { Hex } from 'viem'
import { symbolOf } from '@/engine/server'
import { hiddenDeployments } from '../access/hidden'
import type { Call, Reply } from '../http/use-case'
import { installation } from '../installation'

const lowerCase = (address: Hex): Hex => `0x${address.slice(2).toLowerCase()}`

/** Lists the operators and the open pool. */
export async function listNodeOperators(): Reply<'listNodeOperators'> {
  const engine = installation()
  const [operators, pool] = await Promise.all([engine.listOperators(), engine.pool()])
  const settings = pool && engine.chains.get(pool.chain)?.settings
  if (!pool || !settings) return { operators, pool: null }
  const { id, name, local } = settings
  return {
    operators,
    pool: { chain: id, chainName: name, symbol: symbolOf(id, local), address: pool.address, bondWei: String(pool.bondWei) },
  }
}

/** Returns an operator, without the deployments that the caller may not see. @throws {Fault} `operator_unknown`. */
export async function readOperator({ params }: Call<'readOperator'>, request: Request): Reply<'readOperator'> {
  const [operator, hidden] = await Promise.all([installation().readOperator(lowerCase(params.address)), hiddenDeployments(request)])
  return { ...operator, deployments: operator.deployments.filter(({ id }) => !hidden.includes(id)) }
}

/** @throws {Fault} `bad_request`, `name_taken`. */
export const addOperator = ({ body }: Call<'addOperator'>): Reply<'addOperator'> => installation().addOperator(body)

/** @throws {Fault} `operator_unknown`, `operator_in_use`. */
export const removeOperator = ({ params }: Call<'removeOperator'>): Reply<'removeOperator'> =>
  installation().removeOperator(lowerCase(params.address))

/** @throws {Fault} `operator_unknown`. */
export const banOperator = ({ params }: Call<'banOperator'>): Reply<'banOperator'> =>
  installation().setOperatorBan(lowerCase(params.address), true)

/** @throws {Fault} `operator_unknown`. */
export const unbanOperator = ({ params }: Call<'unbanOperator'>): Reply<'unbanOperator'> =>
  installation().setOperatorBan(lowerCase(params.address), false)
