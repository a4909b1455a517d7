import { encodeFunctionData, type Hex, parseAbi } from 'viem'
import { functionsData, requestCall } from '../../testing/requests.fixture'
import type { ModelChain } from '../model/chain.fixture'
import { compileContract } from '../payroll.fixture'
import type { Job, Order } from './ledger.fixture'

/** Each answer pays an order: the one in a Functions response, or the one for which random words were requested. */
const CONSUMER = `pragma solidity ^0.8.20;
interface Payroll { function pay(uint256 id) external; }
contract Consumer {
  Payroll private payroll;
  mapping(uint256 => uint256) private orders;
  function request(address router, bytes calldata data, Payroll payroll_, uint256 order) external returns (uint256 id) {
    (bool ok, bytes memory result) = router.call(data);
    require(ok);
    id = abi.decode(result, (uint256));
    (payroll, orders[id]) = (payroll_, order);
  }
  function handleOracleFulfillment(bytes32, bytes calldata response, bytes calldata) external { payroll.pay(uint256(bytes32(response))); }
  function rawFulfillRandomWords(uint256 id, uint256[] calldata) external { payroll.pay(orders[id]); }
}`
const abi = parseAbi(['function request(address, bytes, address, uint256) returns (bytes32)'])

export const compileConsumer = (): Hex => compileContract('Consumer', CONSUMER)

/** Has a job’s consumer send the request for an order, and returns the request’s id. Its previous request must have been mined. */
export async function sendRequest(chain: ModelChain, { workflow, places, emitter }: Job, { id }: Order): Promise<Hex> {
  const data = requestCall(workflow.answers ?? 'functions', { data: functionsData({ args: [String(id)] }) })
  const call = { abi, functionName: 'request', args: [emitter, data, places.payroll, BigInt(id)] } as const
  const { result } = await chain.reader.simulateContract({ ...call, address: places.shop })
  await chain.send(places.shop, encodeFunctionData(call), true)
  return result
}
