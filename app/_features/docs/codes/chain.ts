import type { CodeGroup } from './entry'

/** Errors of a chain, its RPC nodes or its settings. */
export const chainCodes: CodeGroup = {
  id: 'chain',
  title: 'Chains and RPC nodes',
  text: 'The workers and the engine read each chain through the RPC URLs in its settings.',
  codes: {
    chain_unreachable: {
      title: 'The chain is unreachable',
      cause:
        'None of the chain’s RPC nodes could be reached, or the servers at their URLs are not RPC nodes. The message shows what was received.',
      remedy: 'Check the RPC URLs on the Chains page. Pending reports are sent as soon as a node responds.',
    },
    chain_not_local: {
      title: 'Only available for the local chain',
      cause: 'The app shows blocks only for the local chain, which Phat Bricks runs itself.',
      remedy: 'Use a block explorer for other chains.',
    },
    local_chain_failed: {
      title: 'The local Asset Hub did not start',
      cause:
        'The local Asset Hub could not be used. Its runtime is not installed, its files are damaged, or the web app and the engine were not started together.',
      remedy: 'Follow the message. The chain’s log is logs/substrate.log in the data folder.',
    },
    transaction_unknown: {
      title: 'Transaction not found',
      cause: 'The chain has no mined transaction with this hash. A transaction that was just sent may still be pending.',
      remedy: 'Wait a moment, or look for it in the list of transactions.',
    },
    chain_known: {
      title: 'The chain has already been added',
      cause: 'A chain can be added only once, but it can have any number of RPC URLs.',
      remedy: 'Open the chain’s page, and add the URL in its settings.',
    },
    samples_missing: {
      title: 'The chain has no sample contracts',
      cause: 'The sample contracts are deployed only on the local chain, which Phat Bricks runs itself.',
      remedy: 'Use the local chain.',
    },
    sample_router_missing: {
      title: 'The sample’s router does not exist',
      cause:
        'The sample contract should send its request to a deployment’s router contract, but there is no contract at that address. The router is created once the deployment is running.',
      remedy: 'Check the address on the deployment’s page, wait a few seconds, and try again.',
    },
    sample_router_invalid: {
      title: 'The sample cannot use this contract',
      cause:
        'The contract at this address does not accept the kind of request that the sample contract sends. The Any API sample works only with the sample Operator contract.',
      remedy: 'Open the deployment that should answer the request, and use the address that its page shows.',
    },
    sample_not_emitted: {
      title: 'The sample event was not emitted',
      cause: 'The sample’s transaction reverted, or the chain produced no block for 30 seconds.',
      remedy: 'Check the latest blocks on the Chains page.',
    },
    chain_not_followed: {
      title: 'The trigger cannot scan the chain',
      cause: 'The chain’s RPC nodes have been failing the trigger’s requests for five minutes, so activity on that chain starts no runs.',
      remedy: 'Read the node’s response on the deployment’s page. Then correct the trigger’s settings, or add another RPC node.',
    },
    chain_first: {
      title: 'The first chain cannot be removed',
      cause: 'Committees are selected using the blocks of the chain that the installation was first started with.',
      remedy: 'Leave the chain in place. Nothing is written to it unless a workflow does so.',
    },
    chain_in_use: {
      title: 'The chain is in use',
      cause: 'Deployments that are not closed write to this chain or are triggered by it, and would fail without it.',
      remedy: 'Close those deployments or redeploy them with another chain, then remove the chain.',
    },
    chain_fixed: {
      title: 'The chain cannot be changed in the app',
      cause: 'The Substrate chain is listed in nodes.json in the data folder.',
      remedy: 'Edit nodes.json and restart. To manage the chain in the app, remove it from the file and add it on the Chains page.',
    },
    nodes_pruned: {
      title: 'The nodes keep less than the backfill window',
      cause:
        'A read behind a chain trigger needs the state from the time of its event, and Substrate events are themselves part of that state. A full node keeps it for only about 128 blocks, or 256 on a Substrate chain. The message says how long a downtime is safe.',
      remedy: 'Add the URL of an archive node to the chain.',
    },
    state_not_kept: {
      title: 'The workflow reads state that the nodes do not keep',
      cause:
        'A read or a State threshold uses a block whose state the chain’s nodes prune, because of its finality, a time offset or a fixed block.',
      remedy:
        'Add the URL of an archive node to the chain, or change the setting that the warning names. A block that is not final can be replaced by a reorg.',
    },
    block_pruned: {
      title: 'The block’s state is pruned',
      cause: 'None of the Substrate chain’s nodes keeps the state of that block. By default a node keeps the last 256 finalized blocks.',
      remedy: 'Read a newer block, or add the URL of an archive node.',
    },
    metadata_undecodable: {
      title: 'The chain’s metadata cannot be decoded',
      cause:
        'The Substrate node returned metadata that is damaged or has an unsupported version. Versions 14 to 16 are supported. The error also occurs if the chain’s events do not match the metadata. Other chains are not affected.',
      remedy: 'Use another node of the chain. If the chain offers only a newer version of metadata, upgrade Phat Bricks.',
    },
    chain_without_node: {
      title: 'The last RPC URL cannot be removed',
      cause: 'A chain needs at least one RPC URL.',
      remedy: 'Add another URL first, or remove the chain.',
    },
    trial_failed: {
      title: 'The test report failed',
      cause: 'The contracts are deployed, but the chain did not accept a test report, or the feed does not have its value.',
      remedy:
        'The chain’s setup retries automatically, and stops after it has paid gas for three attempts. If the test still fails, use another RPC URL, because this node may be lagging.',
    },
    chain_check_failed: {
      title: 'A step of the chain check failed',
      cause:
        'The chain or its RPC node did not do something that the engine relies on. The report names the step, and quotes the node’s error.',
      remedy:
        'If the cause is not clear from the report, paste the report into a bug report. The report contains no API key and no private key.',
    },
    chain_check_incomplete: {
      title: 'The chain check did not run to its end',
      cause:
        'The check was interrupted, lost its connection to the database, or had to wait for another transaction from the deployer account, which pays for the check.',
      remedy: 'Run the check again.',
    },
    chain_check_declined: {
      title: 'The chain check was not confirmed',
      cause: 'The check costs gas, so it needs your consent. The command can ask for it only in an interactive terminal. Nothing was sent.',
      remedy: 'Add --yes to run the check.',
    },
    chain_check_unfunded: {
      title: 'The deployer cannot pay for the chain check',
      cause: 'The deployer account pays for the check, and its balance is below the check’s maximum cost. Nothing was sent.',
      remedy: 'Send funds to the address in the message, and run the check again.',
    },
    chain_check_too_expensive: {
      title: 'The chain check would exceed its cost limit',
      cause: 'The next transaction could take the check’s total cost above its limit, so it was not sent.',
      remedy: 'Run the check again with a higher --max-cost, or when gas is cheaper.',
    },
    chain_check_blocked: {
      title: 'The chain cannot be checked now',
      cause:
        'The chain’s setup is not complete, or another check of the chain is running. Setups and checks send transactions from the same account, so they cannot overlap. Nothing was sent.',
      remedy: 'Try again once that has ended. The Chains page shows a setup’s progress.',
    },
    chain_unsupported: {
      title: 'The contracts cannot be deployed on this chain',
      cause: 'The chain lacks the opcodes of the Cancun upgrade, or a simulation of the contracts’ creation failed. Funds would not help.',
      remedy:
        'Choose another chain, or try again once this one has been upgraded. Workflows can still read it if it is listed in nodes.json.',
    },
    setup_stopped: {
      title: 'The chain’s setup has stopped',
      cause:
        'The chain’s setup has given up, and sends nothing more, even after a restart. It gives up if the chain cannot run the contracts or write to a feed. It also gives up if it has paid for three attempts at one transaction, or if it would exceed its fee limit.',
      remedy:
        'Read the reason on the Chains page, fix it, and choose “Retry setup” or “Deploy second generation”. Contracts that were deployed are reused.',
    },
    setup_not_stopped: {
      title: 'The chain’s setup has not stopped',
      cause: 'Only a setup that has stopped can be retried. This setup is in progress or complete.',
      remedy: 'Reload the Chains page to see its progress.',
    },
    transaction_over: {
      title: 'The transaction is no longer pending',
      cause: 'The transaction was mined or replaced after the list was loaded.',
      remedy: 'Reload the list to see the transaction’s current status.',
    },
    chain_refused: {
      title: 'The RPC node rejected a request',
      cause: 'The node is reachable, but does not support this kind of request or no longer has the blocks that the request needs.',
      remedy: 'Check that the RPC URL serves this chain with its recent history.',
    },
    chain_id_mismatch: {
      title: 'Chain ID mismatch',
      cause:
        'The RPC node serves a different chain than the settings specify: its chain ID, or on a Substrate chain its genesis hash, differs. None of that node’s responses are used or stored.',
      remedy: 'Set the RPC URL of the correct chain, and restart.',
    },
    chain_id_malformed: {
      title: 'Invalid chain ID',
      cause: 'The id in the settings does not identify an EVM chain.',
      remedy: 'Write eip155: followed by the chain’s number, such as eip155:1.',
    },
    chain_replaced: {
      title: 'The chain was reset or replaced',
      cause:
        'The chain’s genesis block has changed since this installation wrote to the chain. Usually a local chain was reset, or the RPC URL points to another network with the same chain ID.',
      remedy: 'Restore the chain’s data or its original RPC URL, or start with a different database.',
    },
    unsupported_chain: {
      title: 'Unsupported chain',
      cause: 'Phat Bricks has no adapter for this kind of chain.',
      remedy: 'Choose a target from the list.',
    },
    min_tip_above_cap: {
      title: 'The minimum tip is too high',
      cause: 'The chain’s minimum tip would be above its max gas price, so no transaction could offer it.',
      remedy: 'Lower the minimum tip, or raise the max gas price.',
    },
    finality_tag_unsupported: {
      title: 'Unsupported finality tag',
      cause: 'The RPC node does not support the block tag that the chain’s settings use for finality.',
      remedy: 'Set the finality tag to latest, and require a number of confirmations.',
    },
    node_behind: {
      title: 'The RPC node is behind',
      cause: 'The node’s block is older than one that was already used, or much older than usual, and the chain has no better node.',
      remedy: 'Let the node catch up, restart it, or add another RPC URL. If you have restored a development chain, mine new blocks on it.',
    },
    chain_stalled: {
      title: 'The chain has stalled',
      cause: 'The chain is not producing or finalising blocks, or its RPC node is lagging. Elapsed time alone never makes a block final.',
      remedy: 'Wait, or add another RPC URL. For a chain that mines only on demand, set the finality tag to latest with 0 confirmations.',
    },
    block_missing: {
      title: 'Block not available',
      cause: 'The RPC node has pruned the required block, or the chain had no blocks yet at that time.',
      remedy: 'Use an RPC node that has this history, such as an archive node, or choose a later time.',
    },
    contract_mismatch: {
      title: 'Missing or incompatible contracts',
      cause: 'The address in the chain’s settings has no contract, or a contract of a different version.',
      remedy: 'Deploy the contracts to this chain, and set their addresses.',
    },
    anchor_missing: {
      title: 'The anchor contract is missing',
      cause:
        'The anchor contract, which verifies the workers’ signatures, is not at the address in the chain’s settings. The error also occurs if the chain lacks the newer (second-generation) Phat Bricks contracts.',
      remedy:
        'If the newer contracts are missing, ask an admin to choose “Deploy second generation” in the chain’s settings. Otherwise deploy the contracts to the chain, or correct its settings.',
    },
    deploy_failed: {
      title: 'Contract deployment failed',
      cause: 'The transaction that creates a contract reverted, or could not be sent, for example because of insufficient funds.',
      remedy:
        'Follow the remedy in the message. After a revert, check that the chain has the Cancun upgrade. Contracts that were already created are reused the next time Phat Bricks starts.',
    },
    call_reverted: {
      title: 'Contract call reverted',
      cause: 'A call to the contract reverts. The message includes the revert reason, if the contract gave one.',
      remedy:
        'Check the contract’s address and arguments, and that it accepts calls from this deployment’s forwarder, which is the contract that sends the deployment’s calls.',
    },
    anvil_missing: {
      title: 'The local chain (anvil) is not installed',
      cause: 'The local chain’s npm package is missing, often because optional dependencies were omitted.',
      remedy: 'Reinstall with optional dependencies, or set the RPC URL of your own chain.',
    },
    anvil_failed: {
      title: 'The local chain (anvil) did not start',
      cause: 'The local chain’s state file may be unreadable or corrupted.',
      remedy: 'Check the file that the message names. To start a new chain, move the file away.',
    },
    port_in_use: {
      title: 'Port already in use',
      cause: 'Another program is listening on a port that Phat Bricks needs.',
      remedy: 'Stop that program, or choose another port.',
    },
  },
}
