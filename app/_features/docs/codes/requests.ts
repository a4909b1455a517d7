import type { CodeGroup } from './entry'

/** Errors in answering a contract’s request. */
export const requestCodes: CodeGroup = {
  id: 'requests',
  title: 'Answering requests',
  text: 'A contract’s request can be answered only once. If the answer fails, the request stays open, and later requests are not delayed.',
  codes: {
    request_contract_missing: {
      title: 'The contract for requests does not exist yet',
      cause:
        'When a deployment starts, Phat Bricks creates the contract that receives its requests: a router, or the chain’s randomness contract. Creating that contract has not succeeded yet.',
      remedy: 'The message names the cause. Usually the relayer needs funds, or a gas budget is spent.',
    },
    randomness_unsupported: {
      title: 'The chain cannot verify drand rounds',
      cause: 'The randomness contract needs the BLS12-381 precompiles of EIP-2537, and a simulation of its creation failed.',
      remedy: 'Choose a chain that has these precompiles.',
    },
    consumer_missing: {
      title: 'A listed consumer has no contract',
      cause:
        'An address under Consumers has no code on the trigger’s chain. Requests come from contracts, so the address is probably wrong.',
      remedy: 'List the address of the contract that sends the requests, not that of its owner. Ignore this if you deploy it later.',
    },
    forwarder_not_authorised: {
      title: 'The Operator has not authorised the forwarder',
      cause:
        'A Chainlink Operator contract accepts answers only from its authorised senders. This deployment sends its answers through its forwarder contract, which is not one of those senders.',
      remedy:
        'Have the Operator’s owner call setAuthorizedSenders with a list that includes the forwarder. The list replaces the current one.',
    },
    randomness_simulated: {
      title: 'The chain’s random words are simulated',
      cause:
        'The local chain’s randomness contract uses the demo beacon. Its secret key is public, so anybody can compute the words in advance.',
      remedy: 'Use it for tests only. Every other chain uses drand quicknet.',
    },
    callback_failed: {
      title: 'The consumer’s callback reverted',
      cause:
        'The contract that sent the request reverted when it received the answer. Chainlink’s example contract for Functions does that for every request except its newest.',
      remedy:
        'Fix whatever makes the contract revert, then choose Send again before the answer expires. If the request was for random numbers, anyone can still deliver them at any time.',
    },
    callback_out_of_gas: {
      title: 'The consumer’s callback ran out of gas',
      cause: 'The callback gets the request’s gas limit plus the Answer brick’s “Extra gas”. It needs more than that, or it never ends.',
      remedy:
        'If the answer’s transaction was mined, choose Send again to retry with more gas. For later requests, raise the request’s gas limit or the Answer brick’s “Extra gas”.',
    },
    request_closed: {
      title: 'The request is no longer open',
      cause: 'Another transaction answered or cancelled the request first, or a reorg removed or changed it.',
      remedy: 'Check the request’s state on the deployment’s page. If it is pending again and no other run starts, choose Send again.',
    },
    router_moved: {
      title: 'The router belongs to another deployment',
      cause:
        'A router contract accepts answers from only one deployment. The account that controls this router has assigned it to another deployment, or has not yet assigned it to this one.',
      remedy:
        'From the account that controls the router, call proposeMove with the address of this deployment’s forwarder contract. Call move two days later.',
    },
  },
}
