import type { CodeGroup } from './entry'

/** Errors of wallets, signed actions and deployments. */
export const ownerCodes: CodeGroup = {
  id: 'owner',
  title: 'Signing and deploying',
  text: 'A signature binds a deployment to its owner. Anything that differs from the signed text is rejected.',
  codes: {
    wallet_missing: {
      title: 'No wallet found',
      cause: 'The browser has no Polkadot or Ethereum wallet extension that this page can use.',
      remedy:
        'Install Polkadot{.js}, Talisman, SubWallet or MetaMask, and reload the page. On a local installation, you can also sign with a temporary key that the browser creates.',
    },
    wallet_refused: {
      title: 'The wallet denied access',
      cause: 'A wallet is installed, but this site is not authorised to see its accounts.',
      remedy: 'Open the wallet, authorise this site, and connect again.',
    },
    wallet_locked: {
      title: 'The wallet is locked',
      cause: 'The wallet is installed, but shares no account with this page.',
      remedy: 'Unlock the wallet, and share an account with this site.',
    },
    wallet_rejected: {
      title: 'Signature request rejected or cancelled',
      cause:
        'The request was rejected in the wallet, or you chose Cancel or closed the deploy sheet while it was pending. Nothing has changed.',
      remedy:
        'Start the action again when you are ready to sign. A cancelled request stays in the wallet until you reject it there; if you approve it, its signature is discarded.',
    },
    wallet_account_gone: {
      title: 'The account is no longer available',
      cause: 'The wallet no longer has the selected account, or a different account has been selected since.',
      remedy: 'Select the account again.',
    },
    wallet_failed: {
      title: 'Wallet error',
      cause: 'The wallet returned an error, which is included in the message.',
      remedy: 'Try again, or sign with another account.',
    },
    bad_address: {
      title: 'Invalid address',
      cause: 'The text is neither an ss58 account address nor a 20-byte address, or it contains a typo.',
      remedy: 'Copy the address from the wallet again.',
    },
    bad_signature: {
      title: 'Invalid signature or function signature',
      cause:
        'The bytes are not an sr25519, ed25519, ecdsa or ethereum signature, or the function in a Contract write brick is not in Solidity syntax. A contract account, such as a Safe, cannot sign in or own a deployment.',
      remedy: 'Sign again with the account that is shown. Write a function as in setPrice(uint256 price, string note).',
    },
    act_altered: {
      title: 'Signature verification failed',
      cause: 'The signature does not match the owner and the text. One of them was changed after signing, or a different key signed.',
      remedy: 'Sign again with the account that owns the deployment.',
    },
    act_expired: {
      title: 'The signature has expired',
      cause: 'The request that you signed expired before it arrived, or its expiry time is more than an hour in the future.',
      remedy: 'Sign again. If the error continues, correct this machine’s clock.',
    },
    act_foreign: {
      title: 'Wrong installation or owner',
      cause: 'The signed text names another installation or site, or the deployment belongs to another key.',
      remedy: 'Sign on the installation that will run the deployment, with the account that deployed it.',
    },
    act_replayed: {
      title: 'The signature’s nonce was already used',
      cause: 'This owner has already signed a request with the same nonce, and it was accepted.',
      remedy: 'Open the dialog again and sign. It then uses the next nonce.',
    },
    approval_needed: {
      title: 'The approvers must sign too',
      cause: 'The deployment has approvers, and too few of them have signed this action. Its owner alone can only pause it.',
      remedy:
        'Send the action as a proposal, and give its link to the approvers. The deployment’s page and the command line do that for you.',
    },
    act_unfit: {
      title: 'The signature is for a different action',
      cause: 'The text was signed for one action, name or account, but was submitted for another.',
      remedy: 'Reload the page, choose the action that you want, and sign again.',
    },
    act_unprintable: {
      title: 'A name contains non-ASCII characters',
      cause: 'Wallets display a text for signing only if it is plain ASCII, and a name in this text is not.',
      remedy: 'Use only ASCII letters, digits and punctuation in names that are signed.',
    },
    bundle_differs: {
      title: 'A different bundle was signed',
      cause: 'The submitted workflow differs from the one whose hash is in the text that you signed.',
      remedy: 'Reload the page to get the current state of the workflow and the installation, then sign again.',
    },
    bundle_altered: {
      title: 'The bundle does not match its id',
      cause: 'A bundle is a compiled workflow, and its id is its hash. This bundle’s content does not match its id.',
      remedy: 'Compile the workflow again, or download the bundle again from whoever gave you its id.',
    },
    does_not_compile: {
      title: 'The workflow does not compile',
      cause: 'A workflow that has errors cannot be deployed.',
      remedy: 'Fix the errors that the editor lists under Problems.',
    },
    target_missing: {
      title: 'Missing or invalid target',
      cause: 'A brick that writes has no target chain, or a target refers to a brick that does not write.',
      remedy: 'Choose a target for each brick that writes, then sign the updated text.',
    },
    target_no_feed: {
      title: 'The target cannot be a feed',
      cause: 'The brick calls a contract, but a feed was chosen as its target.',
      remedy: 'Enter the address of the contract that the brick calls.',
    },
    function_missing: {
      title: 'The contract lacks the function',
      cause:
        'The function’s selector is not in the target’s code, and the contract responds to the call as it does to an unknown function.',
      remedy: 'Check the address, the function’s name and its parameter types.',
    },
    chain_unknown: {
      title: 'Unknown chain',
      cause: 'This installation has no settings for the chain that a brick writes to, or no RPC node for the chain that a brick reads.',
      remedy: 'Choose a chain from the list, or add this chain on the Chains page.',
    },
    trigger_unsupported: {
      title: 'Unsupported trigger',
      cause: 'This installation’s workers cannot verify the trigger of this workflow.',
      remedy: 'Use a schedule or a Manual trigger instead.',
    },
    committee_too_small: {
      title: 'Too few eligible workers',
      cause: 'The number of workers that meet the committee’s requirements is less than the committee’s size.',
      remedy: 'Under “Advanced”, allow more regions or more confidence levels (workers’ security ratings), or choose a smaller committee.',
    },
    checklist_changed: {
      title: 'The checklist has changed',
      cause: 'The item is no longer open, or has a risk that your request did not list, so it was not waived.',
      remedy: 'Read the checklist again.',
    },
    stake_short: {
      title: 'Insufficient stake',
      cause: 'The deployment needs more test PHA than the account has available.',
      remedy: 'Lower the stake, or close another deployment to release its stake. Up to 1,000 is always accepted.',
    },
    operator_stopped: {
      title: 'Stopped by an admin',
      cause:
        'An admin of this installation has paused or closed the deployment, and its page shows the reason. The owner’s signature cannot override this.',
      remedy: 'Ask an admin to resume it. The stake still belongs to the owner, and is released when the deployment is closed.',
    },
    not_running: {
      title: 'The deployment is not running',
      cause: 'The deployment is paused or closed, or is already in the requested state.',
      remedy: 'Reload the page to see its current status.',
    },
    run_under_way: {
      title: 'A run is already in progress',
      cause: 'This deployment depends on its previous value, so its runs execute one at a time.',
      remedy: 'Wait for the current run to end.',
    },
    run_needs_message: {
      title: 'A webhook deployment cannot be run manually',
      cause: 'Each run of this deployment needs a signed webhook message as its input, and a manual run has none.',
      remedy: 'Send a message to the webhook URL on the deployment’s page.',
    },
    no_hook: {
      title: 'The deployment has no webhook',
      cause: 'The deployment’s trigger does not accept messages. For example, it is a schedule.',
      remedy: 'Give the workflow a Webhook trigger, and deploy it.',
    },
    sender_signs: {
      title: 'Only the sender can sign the message',
      cause: 'The deployment verifies messages with a public key, and only the sender has the private key.',
      remedy: 'Run the command from the deployment’s page on the machine that has the private key.',
    },
    message_type: {
      title: 'Wrong webhook content type',
      cause: 'The message’s content type is not the one that the trigger accepts.',
      remedy: 'Send the message with the content type that the error response names.',
    },
    message_too_large: {
      title: 'The webhook payload is too large',
      cause: 'The message is larger than the trigger’s “Max body size”. No message may exceed 262,144 bytes.',
      remedy: 'Send a smaller message, or raise “Max body size” and redeploy.',
    },
    too_many_messages: {
      title: 'Webhook rate limit exceeded',
      cause:
        'The deployment received more messages in a minute than its trigger’s “Rate limit” allows. During a flood of invalid or repeated requests, those get this code too.',
      remedy: 'Send the message again in the next minute, or raise the limit and redeploy.',
    },
    too_many_runs: {
      title: 'Run rate limit exceeded',
      cause:
        'Webhooks and signed actions can start only a limited number of runs a minute for each deployment and each owner, so that nobody can monopolise the installation. Scheduled runs are not counted.',
      remedy: 'Try again in the next minute. An admin can raise PHAT_DEPLOYMENT_RUNS or PHAT_OWNER_RUNS.',
    },
    backlog_full: {
      title: 'Too many runs are waiting',
      cause:
        'The runs that wait for an engine have reached PHAT_MAX_BACKLOG, because requests arrive faster than the engines run them or no engine is running. The message or action was not stored.',
      remedy: 'Send it again after the time in Retry-After. An admin can start or add engines, or raise PHAT_MAX_BACKLOG.',
    },
    webhook_limit_capped: {
      title: 'The installation’s rate limit is lower than the webhook’s',
      cause: 'The trigger’s “Rate limit” is above PHAT_DEPLOYMENT_RUNS or PHAT_OWNER_RUNS, and the lowest of the three applies.',
      remedy: 'Ask an admin to raise those variables, or lower the trigger’s limit.',
    },
    demo_data: {
      title: 'Demo data would reach a real chain',
      cause: 'A brick reads the demo market or a local chain, and a target is on a chain that is not local.',
      remedy: 'Set the bricks that the message names to real sources. For a test, confirm the warning in the deploy sheet.',
    },
    range_stops_feed: {
      title: 'A range would stop the feed in a crash',
      cause:
        'A Bound or a source’s range has a lower limit. A true value below it is not written, and consumers may go on using the last one.',
      remedy: 'Lower the limit if the value can really fall that far. With several independent sources, let them outrank the range.',
    },
    range_loosened: {
      title: 'The new version loosens a range',
      cause: 'A range is widened or removed, or sources that agree may now outrank it.',
      remedy: 'Undo that change, unless you intend it.',
    },
    unguarded_source: {
      title: 'An unchecked number would reach a real chain',
      cause:
        'A write depends on a number from a URL, and nothing checks the number’s age or range. That is usual for an imported job, and for a draft whose source was not confirmed.',
      remedy: 'Confirm the source in the editor, or add a Max age or a Bound after it. For a test, accept the warning in the deploy sheet.',
    },
    no_controller: {
      title: 'The feed has no controller',
      cause:
        'A controller is the account that can move a feed or a router to another deployment. Without one, the feed or router stops for good if the installation or the committee’s keys are lost.',
      remedy:
        'As the controller, enter an account of yours on that chain, or explicitly choose to have none. Adding a controller later changes the address of the feed or router.',
    },
    group_fee_cap: {
      title: 'The feed group stops at a high gas price',
      cause:
        'RPC nodes cap a transaction’s total fee. This group’s report exceeds the default cap at a gas price that the chain can reach.',
      remedy: 'Split the feeds over several deployments, or ask an admin for an RPC node with a higher fee cap.',
    },
    consumer_decimals: {
      title: 'The consumer needs other decimals',
      cause: 'The contract that reads the feed assumes a fixed number of decimals. It refuses the feed, or is wrong by a power of ten.',
      remedy: 'Set “Decimals” in the Feed write brick as the message says. An existing feed then gets a new address.',
    },
    consumer_age: {
      title: 'The value can get too old for the consumer',
      cause: 'The longest gap between two writes, with closures and a margin for delays, exceeds the consumer’s age limit.',
      remedy: 'Shorten the heartbeat or the schedule’s interval, or give the consumer a higher limit.',
    },
    consumer_history: {
      title: 'The consumer needs the full history',
      cause: 'Your contract reads more than the last 16 rounds, and the feed is not known to store them.',
      remedy: 'Choose the full history. An existing feed then gets a new address.',
    },
    consumer_interface: {
      title: 'The consumer cannot read a first-generation feed',
      cause: 'It calls latestAnswer(), which only second-generation feeds have.',
      remedy: 'Create a new deployment on the second generation of contracts.',
    },
    consumer_hold: {
      title: 'A true fall may not reach the consumer',
      cause: 'A jump limit or a minimum also stops a real crash. A lending market then lends against a price that is too high.',
      remedy:
        'Compare three or more independent sources, and remove that guard. If you keep it, someone must act on its alerts at any hour.',
    },
    consumer_crash: {
      title: 'A crash can stop the consumer’s feed',
      cause: 'The feed’s sources give no price while pools are thin or markets are far apart. The consumer then has only the old price.',
      remedy:
        'List three independent exchanges or APIs in the newest version of the brick, and follow the warning’s advice on its settings.',
    },
    consumer_delay: {
      title: 'A market price reaches the consumer late',
      cause: 'The schedule and the averages together add more than 5 minutes, or Deviation skips moves of more than 2 %.',
      remedy: 'Run every minute, with a Deviation of at most 2 %. List three exchanges or APIs, so that no pool’s average decides.',
    },
    stops_in_crash: {
      title: 'A crash can stop a price',
      cause: 'The list depends on pools, has fewer than three independent exchanges or APIs, or refuses markets that are far apart.',
      remedy:
        'List three independent exchanges or APIs in the newest version of the brick, and follow the warning’s advice on its settings.',
    },
    oauth_tokens: {
      title: 'Each node requests its own OAuth2 tokens',
      cause: 'Operators’ nodes share no tokens. Some providers limit the tokens a month, or keep only a client’s newest token valid.',
      remedy: 'Check the provider’s plan. If it allows too few tokens, make them last longer, or give each operator a client.',
    },
    short_history: {
      title: 'The feed stores only 16 rounds',
      cause: 'Reading any value but the last 16 reverts. A TWAP that stops at the first missing value silently returns a wrong average.',
      remedy: 'Choose the full history, unless every consumer reads only the latest value. A later change gives the feed a new address.',
    },
    untested_chain: {
      title: 'The contracts have not been run on this chain',
      cause: 'Polkadot Hub’s pallet-revive differs from Ethereum in gas and RPC nodes. It was tested only on a development chain.',
      remedy: 'Try the workflow on Polkadot Hub TestNet first. The Polkadot page of the manual lists what cannot work.',
    },
    group_partial_writes: {
      title: 'An outsider can leave a feed out of a group’s report',
      cause:
        'On pallet-revive, a Polkadot account can submit a report with too little weight for its last feed. It still counts as delivered.',
      remedy: 'Write the feeds separately, or have consumers check each feed’s updatedAt.',
    },
    native_events_missed: {
      title: 'Events from Polkadot accounts start no run',
      cause: 'The Ethereum RPC of pallet-revive shows only the events and requests of Ethereum transactions.',
      remedy: 'Watch Revive.ContractEmitted with the Substrate event trigger, or call the contract only from Ethereum accounts.',
    },
    first_generation: {
      title: 'The deployment uses the first generation of contracts',
      cause:
        'The deployment uses the older (first-generation) Phat Bricks contracts, and can never switch to the newer ones. Usually a target chain lacks the newer contracts, because it has no CREATE2 proxy. The older contracts are also used if the settings that the owner signed have no “chains” field. Their feeds have no latestAnswer(), and cannot be moved to another deployment.',
      remedy:
        'Ask an admin to choose “Deploy second generation” on the Chains page, then create a new deployment. To stay on the older contracts, make your contracts call latestRoundData().',
    },
    feed_left: {
      title: 'The feed’s address will change',
      cause:
        'The new version changes a setting that determines the feed’s address. It therefore writes to a new feed, and the old feed keeps its last value. The address depends on the deployment, the brick, the decimals and the description. On the newer (second-generation) contracts, it also depends on the feed’s first controller, its history setting and whether a group writes it.',
      remedy: 'Give consumers the new address, undo the change, or take the old feed over. For a different pair, create a new deployment.',
    },
    feed_writer_changed: {
      title: 'An existing feed will need another writer',
      cause:
        'The new version adds or removes the feed group, or changes its controller. A feed that was taken over keeps its address, but rejects the values until it is moved to the new writer.',
      remedy: 'Undo the change, or have the feed’s controller propose the move two days before you sign.',
    },
    state_discarded: {
      title: 'The upgrade discards state that guards a call',
      cause:
        'The new version loses what a brick remembers from earlier runs (its state). That happens if the brick is renamed, removed or replaced. It also happens if Dedupe gets another key path or input, or if operators replace simulated workers. The workflow may then repeat calls that it has already made, or write a value that a Jump limit would have blocked.',
      remedy:
        'For a renamed brick, choose Carry the state over in the deploy sheet, or pass --carry-state NEW=OLD. Otherwise undo the change, or accept the loss of state in the deploy sheet, with --discard-state, or with discardState in an API request.',
    },
    state_restarted: {
      title: 'The upgrade discards state before a feed or a message',
      cause:
        'The new version loses what a brick remembers from earlier runs, for one of the causes of state_discarded or deduplication_changed. No contract call depends on it, but an average or a counter starts again, and a message may be sent twice.',
      remedy:
        'For a renamed brick, choose Carry the state over in the deploy sheet, or pass --carry-state NEW=OLD. This warning does not stop “phat deploy”.',
    },
    state_code_changed: {
      title: 'New code gets the old state',
      cause: 'The new version changes the code of a Stateful script. The script keeps its state, which the old code has written.',
      remedy: 'Check that the new code can read the old state, or let it convert that state in its first run.',
    },
    deduplication_changed: {
      title: 'The upgrade changes how duplicates are detected',
      cause:
        'The new version’s Webhook recognises duplicate messages in another way. A retry of a message that has already run starts a second run, and may repeat its calls. Or Safe calls gets another chain, Safe, job name or id, so paid items may be paid again.',
      remedy:
        'Keep those settings, or upgrade once the queue is empty and the source no longer repeats earlier work. To upgrade, accept the change in the deploy sheet or with --discard-state.',
    },
    carry_unfit: {
      title: 'The state cannot be carried over',
      cause:
        'You asked to keep a renamed brick’s state, but its old and new ids do not fit. One id is unknown, or the two belong to different types of brick. The error also occurs if another brick now has the old id.',
      remedy:
        'Pass --carry-state NEW=OLD with the ids from the state_discarded error. For a brick inside a custom brick, use the id that it has in the compiled workflow.',
    },
    feed_not_moved: {
      title: 'The feed has another writer',
      cause:
        'A feed accepts values from only one deployment, and this feed rejects every write from this one. Either the feed has not been moved to this deployment yet, or it was moved away.',
      remedy:
        'From the account that controls the feed, propose a move to this deployment’s forwarder contract. Complete the move two days later. Both steps are under Move feed on the deployment’s page. A feed without a controller cannot be moved.',
    },
    feed_description_differs: {
      title: 'The existing feed has another description',
      cause: 'The deployment takes over a feed whose description differs from the brick’s, so that feed may be meant for other values.',
      remedy: 'Check the feed’s address, and that the workflow computes what its consumers expect. A move keeps the feed’s description.',
    },
    validity_short: {
      title: 'Reports may expire before they are written',
      cause: 'An update takes about a minute on a live Substrate chain, and another minute if a new committee must be registered first.',
      remedy: 'Make reports valid for at least 5 minutes. The deploy sheet proposes a validity for each chain.',
    },
    updates_too_frequent: {
      title: 'The schedule is faster than the chain’s finality',
      cause: 'A Substrate chain accepts one update from a deployment at a time. Each update waits until the previous one is final.',
      remedy: 'Run less often, or write only when the value has changed enough.',
    },
    few_operators: {
      title: 'Fewer than four operators',
      cause: 'A committee of one to three operators tolerates no faulty member.',
      remedy: 'Name at least four operators that are independent of each other.',
    },
    operator_not_ready: {
      title: 'An operator is not ready',
      cause:
        'The operator’s node is offline, or it lacks something that the workflow needs: a brick version, a chain, a secret or a policy that admits the owner. The committee tolerates only a few faulty members, and this operator counts as one of them.',
      remedy: 'Ask the operator to start its node and add what it lacks, or name another operator.',
    },
    changeover_final: {
      title: 'The change to operators is permanent',
      cause:
        'The new version replaces simulated workers with named operators. The deployment cannot return to simulated workers. The operators take over the workflow’s state if the program that deploys asks for it.',
      remedy:
        'Deal with the open items first. If the warning says that the state is emptied, upgrade the nodes, or check that the workflow is safe without it: a Counter restarts, and Dedupe and Rate limit forget earlier runs.',
    },
    over_limit: {
      title: 'The source’s rate limit would be exceeded',
      cause: 'Together, the workers would send more requests than the source allows from one IP address.',
      remedy: 'Run less often, use fewer workers, or choose another source.',
    },
  },
}
