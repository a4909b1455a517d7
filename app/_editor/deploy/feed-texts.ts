/** Texts of the deploy sheet about second-generation feeds. */
export const feedTexts = {
  title: 'Feed settings',
  hint: 'Cannot be changed later',
  controller: (chain: string) => `Controller on ${chain}`,
  nobody: 'Nobody',
  confirmNone: (chain: string) => `No controller on ${chain}`,
  undecided: (chain: string) => `Enter a controller on ${chain}, or select “No controller”.`,
  controllerHelp:
    'This account can move the feed to another writer, with two days’ notice. It must be an account that you control on this chain.',
  noController:
    'Without a controller the feed ends with its committee: if this installation or the committee’s keys are lost, nobody can ever update it again.',
  notAnAccount: 'Enter an EVM address with a valid checksum, or leave it empty.',
  badController: (chain: string) => `The controller on ${chain} is not a valid EVM address.`,
  firstController:
    'This is the first controller. Changing it or the history creates a new feed. To hand over the existing feed, use Move feed on the deployment’s page.',
  history: (chain: string) => `History on ${chain}`,
  kinds: { last16: 'Last 16 rounds', full: 'Full history' },
  price: (gas: string, amount: string | undefined) => `${gas} gas${amount === undefined ? '' : `, ${amount}`}`,
  historyHelp: 'Prices are per write. Consumers that read old rounds, as for a TWAP, need the full history.',
  multiplier: (chain: string) => `Gas multiplier on ${chain}`,
  afterForm: 'Complete the form to see the address',
  takeOverTitle: 'Existing feed',
  takeOverHint: 'Its address is entered under Targets',
  takeOver: 'Take over an existing feed',
  existing: 'Address of the existing feed',
  isWriter: 'This deployment is the feed’s writer.',
  notWriter: 'The feed rejects this deployment’s values until it is moved.',
  immovable: 'This feed has no controller, so it can never be moved to this deployment.',
  otherDescription: (onChain: string, written: string) => `The feed is described as “${onChain}”, but this brick writes “${written}”.`,
  howToMove: (controller: string) =>
    `After you sign, its controller, ${controller}, calls proposeMove with this forwarder as the writer. Two days later, anyone can call move. Move feed on the deployment’s page prepares both.`,
  forwarder: 'Forwarder for proposeMove',
  forwarderLater: 'Connect to see the forwarder.',
  forwarderMayChange:
    'A new deployment’s forwarder depends on the signing account and on who runs it, so propose the move only after signing.',
} as const
