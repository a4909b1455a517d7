import type { CodeGroup } from './entry'

/** Errors of workers, their signatures and their committees. */
export const workerCodes: CodeGroup = {
  id: 'worker',
  title: 'Workers and committees',
  text: 'A single faulty worker does not affect a run. Its result is ignored, and the other workers continue.',
  codes: {
    worker_silent: {
      title: 'A worker is not responding',
      cause: 'The worker is down or stuck, or its thread has exited.',
      remedy: 'No action is needed. The run continues as long as a quorum of workers responds.',
    },
    task_refused: {
      title: 'A worker rejected its task',
      cause: 'The task that the engine sent to the worker is inconsistent with the chain, the owner’s signature or the protocol’s rules.',
      remedy: 'Compare the engine’s database with the chain. An engine that sends such a task is faulty or malicious.',
    },
    state_reserved: {
      title: 'An earlier run still holds the state',
      cause:
        'An earlier run signed a contract call that has not reached the contract yet. Anyone can still submit that call until it expires, so the workers sign nothing that could repeat it.',
      remedy: 'Fix the error that the earlier run’s page shows, or wait until that run’s call has expired and a later block is final.',
    },
    state_unavailable: {
      title: 'Too few operators have confirmed the state',
      cause:
        'After a transfer or a restore, the newest state of a workflow is on its operators’ nodes. No run starts until enough of those nodes (a quorum) have sent that state back or signed it. The state of simulated workers is not offered to them while the deployment’s calls are on hold.',
      remedy:
        'Ask the operators that the message names to check “phat node status”, or resume calls if they are on hold. The next run tries again.',
    },
    node_owner_refused: {
      title: 'The node does not admit this owner',
      cause: 'A node serves only the owners that its operator has admitted in policy.json.',
      remedy: 'Ask the operator to run “phat node allow” with the owner’s address, or choose another operator.',
    },
    node_terms_refused: {
      title: 'The node has pinned other terms',
      cause:
        'The operator’s node runs only versions of this owner’s deployments that the operator has reviewed. This version is not among them.',
      remedy: 'Ask the operator to run “phat node allow” with --terms and the hash in the message.',
    },
    node_host_refused: {
      title: 'The node refuses a host',
      cause: 'The workflow contacts a host that the operator lists under refusedHosts in policy.json.',
      remedy: 'Use another source, or choose another operator.',
    },
    node_call_refused: {
      title: 'The node refuses a call',
      cause: 'The workflow sends a Substrate call that the operator lists under refusedCalls in policy.json.',
      remedy: 'Choose another operator, or ask this one to allow the call.',
    },
    node_request_limit: {
      title: 'The node’s daily request limit is reached',
      cause: 'The operator limits how many requests the node makes per day, both for each owner and in total.',
      remedy: 'Wait until 00:00 UTC, run the workflow less often, or ask the operator to raise the limit in policy.json.',
    },
    node_failed: {
      title: 'The node could not complete a task',
      cause:
        'Something failed on the operator’s machine, such as the node’s database. The node does not send the details to the installation.',
      remedy: 'Ask the operator to look at “phat node status”. The run continues as long as a quorum responds.',
    },
    node_missing: {
      title: 'The folder holds no node',
      cause: 'The command found no node.key in the folder that --dir or PHAT_NODE_DIR names, or in .phat-node.',
      remedy: 'Name the node’s folder, or create a node with “phat node init”.',
    },
    node_exists: {
      title: 'The folder already holds a node',
      cause:
        'The folder already has a node’s key, and “phat node init” never replaces a key. “phat node join” refuses a node that serves another installation, or to which the invitation would add nothing.',
      remedy: 'Start the existing node, or choose another folder with --dir.',
    },
    node_invitation_invalid: {
      title: 'The operator’s invitation cannot be used',
      cause:
        'Another node has used it, or it has expired or was withdrawn. An invitation also ends with a restore, and when its creator stops being an admin or the access token that created it changes. A banned node can use none.',
      remedy:
        'Ask the installation’s admin for a new invitation. If you did not expect it to be used, have the admin check who has joined.',
    },
    node_join_declined: {
      title: 'The node did not join',
      cause: 'The operator did not agree, or the invitation has another owner than --owner, or a host that --secret does not allow.',
      remedy: 'Confirm the owner’s address outside the installation, and run the same command again.',
    },
    node_running: {
      title: 'The node’s folder is in use',
      cause: 'Another process is using the node’s folder. Only one process at a time may use the node’s database.',
      remedy: 'Stop the process that the message names, or wait until it has finished.',
    },
    node_key_invalid: {
      title: 'Invalid node key',
      cause: 'The text is not a secp256k1 private key of 64 hex digits.',
      remedy: 'Use the unmodified content of the node’s file node.key.',
    },
    node_folder_unusable: {
      title: 'The node’s folder cannot be used',
      cause: 'The folder belongs to another user, or its disk is nearly full or read-only.',
      remedy: 'Run the command as the user who runs the node, and check the disk.',
    },
    node_policy_invalid: {
      title: 'Invalid node policy',
      cause: 'policy.json has a mistake. A running node keeps its previous policy, and a stopped one does not start.',
      remedy: 'Correct the part of policy.json that the message names. No restart is needed.',
    },
    node_secret_invalid: {
      title: 'Invalid secret for a node',
      cause: 'The secret’s name, one of its hosts or its value has the wrong form.',
      remedy:
        'Use a name such as API_KEY. Write each host without https:// and without a path. The value must be one line of at least 8 characters.',
    },
    node_journal_down: {
      title: 'The node’s database is not running',
      cause: 'The node’s own Postgres did not start, or has stopped. A node signs nothing without it.',
      remedy: 'Read postgres/postgres.log in the node’s folder, fix the cause, and start the node again.',
    },
    node_journal_incomplete: {
      title: 'The node’s journal is younger than its key',
      cause:
        'The node has no complete record of what its key has signed, because it was created from an existing key or lost its database. It could sign two results for one run, and so lose its deposit in the open pool. It also refuses runs until it has read from the pool’s chain whether it has a deposit.',
      remedy:
        'Leave the pool with “phat node leave-pool”, and create a node with a new key. If the old key has no deposit, it can still run deployments for the owners that the node’s policy lists. If the node waits for the pool’s chain, check its RPC URL for that chain.',
    },
    node_pool_unknown: {
      title: 'No open pool was found',
      cause: 'The node could not get the address of the open pool from the installation, or there is no Pool contract at that address.',
      remedy: 'Check the installation’s URL in --at, or ask its admin for the pool’s address and pass that with --pool.',
    },
    node_pool_refused: {
      title: 'The pool transaction was not completed',
      cause: 'The account has too few coins, or the current status of the node’s deposit (its bond) does not allow this transaction.',
      remedy: 'Follow the message. To see the deposit’s current status, run the same command without --yes.',
    },
    observation_unfit: {
      title: 'Invalid observation',
      cause:
        'A worker’s observation, which is its record of the values that it fetched, is invalid. It is malformed, is not signed by that worker, or belongs to a different run or trigger event.',
      remedy: 'No action is needed, because the observation is ignored. If the same worker repeats this, check the engine’s log.',
    },
    attestation_differs: {
      title: 'A worker signed a different report',
      cause: 'The worker signed a different result from the one that the workers’ agreed values produce.',
      remedy: 'No action is needed, because the signature is ignored. If the same worker repeats this, check the engine’s log.',
    },
    attestation_malformed: {
      title: 'Malformed attestation',
      cause: 'A signature on the report is not 65 bytes long, or its signer is not a committee member or has signed twice.',
      remedy: 'Omit this signature.',
    },
    bound_elsewhere: {
      title: 'The worker signed another observation set',
      cause:
        'In each run, a worker signs a result for only one set of the workers’ values. This worker has already signed for a different set.',
      remedy:
        'Ask the worker to sign the set of values that it was given first. The other workers may still provide enough signatures without it.',
    },
    deployment_moved: {
      title: 'The deployment belongs to another installation',
      cause:
        'The owner has transferred the deployment to another installation, or this installation did not show the nodes the owner’s latest signed transfer. Nodes work only for the installation that the latest transfer names.',
      remedy:
        'Operators should point their nodes at the new installation with “phat node start --at URL”. Only if the deployment should run on this installation instead, its owner runs “phat recover” here.',
    },
    vouched_elsewhere: {
      title: 'The worker approved another committee',
      cause: 'A worker approves only one list of members as the next committee. This worker has already approved a different list.',
      remedy: 'Register the list of members that the worker approved.',
    },
    set_unvouched: {
      title: 'The committee handover is not signed yet',
      cause:
        'The old committee must approve the new one that replaces it, and too few of the old members have signed that approval so far.',
      remedy: 'Check that the workers are running. The engine keeps asking for their signatures until the run’s report expires.',
    },
    signer_set_malformed: {
      title: 'Invalid signer set',
      cause: 'The committee’s list of signers is empty, has more than 31 members, or contains a duplicate address.',
      remedy: 'Select the committee again, from workers with distinct keys.',
    },
    epoch_open: {
      title: 'The epoch has no block yet',
      cause:
        'A committee is selected using the home chain’s first block of the day, and that block is missing or less than two seconds old.',
      remedy:
        'No action is needed, because the run waits for the block. If that takes long, check the chain that the installation was first started with, because the block comes from that chain.',
    },
    epoch_over: {
      title: 'The committee was replaced',
      cause:
        'A committee of simulated workers serves for one day. This committee’s day ended before it was registered on the chain, and a newer committee replaced it.',
      remedy: 'No action is needed. The next run uses the newer committee.',
    },
    draw_unproven: {
      title: 'The committee selection cannot be verified',
      cause:
        'The committee was not selected correctly. Its workers are not on the installation’s signed list of workers, or repeating the random selection from that list gives other workers.',
      remedy: 'Download the run’s evidence again. If the error remains, whoever selected this committee is dishonest.',
    },
    network_damaged: {
      title: 'The simulated network was reset',
      cause: 'The stored state of the simulated network cannot be read, so the simulation starts from the beginning.',
      remedy: 'No action is needed. Runs do not depend on this state.',
    },
    network_not_open: {
      title: 'The simulated network was restarted',
      cause: 'The thread that runs the simulation exited and was restarted.',
      remedy: 'No action is needed. The simulation resumes from its stored state.',
    },
    quote_malformed: {
      title: 'Malformed enclave quote',
      cause:
        'The worker’s quote, which is the signed remote attestation of its secure enclave, lacks a required field, or has an unknown one.',
      remedy: 'Send the quote exactly as its vendor produced it.',
    },
    quote_forged: {
      title: 'Invalid signature on the enclave quote',
      cause: 'The quote is not signed by the vendor’s root key, or was modified after signing.',
      remedy: 'Send the quote exactly as its vendor produced it.',
    },
    quote_replayed: {
      title: 'Replayed enclave quote',
      cause: 'The quote contains a different nonce than the one requested, or the key of another worker.',
      remedy: 'Generate a new quote with the nonce that the chain currently requires.',
    },
    quote_expired: {
      title: 'Expired enclave quote',
      cause: 'A quote is valid for one day, and this one has expired or is not valid yet.',
      remedy: 'Generate a new quote, and check that the machine’s clock is correct.',
    },
    quote_revoked: {
      title: 'Revoked processor, worker or program',
      cause: 'The vendor has revoked the processor, or the network has revoked the worker or its program.',
      remedy: 'Run the latest worker program. If the processor was revoked, use another machine.',
    },
    quote_program: {
      title: 'Unknown worker program',
      cause: 'The enclave runs a program that is not approved for workers.',
      remedy: 'Run an unmodified release of the worker program.',
    },
    evidence_differs: {
      title: 'Evidence verification failed',
      cause: 'The run’s evidence is inconsistent, so it cannot prove that a worker misbehaved.',
      remedy: 'Download the evidence again, and check it with “phat verify”.',
    },
    offence_unknown: {
      title: 'Strike not found',
      cause: 'No such offence is recorded for this worker in this run.',
      remedy: 'Look for it on the Strikes page, or with `GET network/offences`.',
    },
    no_equivocation: {
      title: 'No proof of double signing',
      cause: 'The two statements are identical, concern different subjects, or were not signed by the same worker.',
      remedy: 'Submit two conflicting statements that one worker signed for the same request, unmodified.',
    },
    appeal_proof: {
      title: 'Wrong proof for the appeal',
      cause: 'An appeal against a penalty must use the same proof that the worker was accused with, but a different proof was submitted.',
      remedy: 'Submit the original proof, unmodified.',
    },
    appeal_closed: {
      title: 'The appeal period has ended',
      cause: 'A worker can appeal only once, and only within one day.',
      remedy: 'No action is possible. The ruling is final.',
    },
  },
}
