const MAX_KEYS = 10

/** Texts of the deploy sheet about second-generation feeds. */
export const feedTexts = {
  title: 'Feed settings',
  hint: 'Cannot be changed later',
  controller: (chain: string) => `Controller on ${chain}`,
  nobody: 'Nobody',
  confirmNone: (chain: string) => `I accept that there is no controller on ${chain}`,
  undecided: (chain: string) => `Enter a controller on ${chain}, or accept under “Before you sign” that there is none.`,
  controllerHelp:
    'This account can move the feed to another writer, with two days’ notice. It must be an account that you control on this chain.',
  ownerControls: 'While the owner is the controller, naming approvers later needs another controller, and so a new address.',
  needsMultisig: 'Name a multisig, such as the approvers’ Safe, because a controller needs no approval.',
  noController:
    'Without a controller the feed ends with its committee: if this installation or the committee’s keys are lost, nobody can ever update it again.',
  notAnAccount: 'Enter an EVM address with a valid checksum, or leave it empty.',
  badController: (chain: string) => `The controller on ${chain} is not a valid EVM address.`,
  firstController:
    'This is the first controller. Changing it, the history or the group creates a new feed. To hand over the existing feed, use Move feed on the deployment’s page.',
  history: (chain: string) => `History on ${chain}`,
  kinds: { last16: 'Last 16 rounds', full: 'Full history' },
  historyHelp: 'Consumers that read old rounds, as for a TWAP, need the full history.',
  choices: {
    caption: (chain: string) => `Cost of each choice on ${chain}`,
    choice: 'Choice',
    gas: 'Gas per value',
    year: 'Per year',
    name: ({ group, keepsAll }: Record<'group' | 'keepsAll', boolean>) =>
      `${group ? 'Group' : 'Separate'}, ${keepsAll ? 'full history' : '16 rounds'}`,
    selected: ' (selected)',
    values: (count: string) => `A year has about ${count} values, priced at today’s fees.`,
    noYear: 'A year’s cost is unknown, because no schedule decides how often this workflow writes.',
    due: (due: number, feeds: number) => `On average, ${due} of the ${feeds} feeds are due together.`,
    basis: 'Thresholds are tried on simulated crypto prices.',
  },
  group: {
    label: (chain: string) => `Write the feeds on ${chain} as a group`,
    labelOfOne: (chain: string) => `Write the feed on ${chain} through a group`,
    term: (chain: string) => `Feed group on ${chain}`,
    states: { on: 'Yes', off: 'No' },
    together: (transactions: number) =>
      `A group writes all feeds that are due in ${transactions === 1 ? 'one transaction' : `up to ${transactions} transactions`}.`,
    unsafe: 'It is not preselected here, because anyone can make a group’s report skip its last feed on this chain.',
    costly: 'It is not preselected here, because its gas limit can make it cost more on this chain.',
    cost: {
      first: 'First run',
      oneDue: 'Run with 1 feed due',
      allDue: (count: number) => `Run with all ${count} due`,
      most: 'The maximum assumes that every feed is due in every run.',
      share: 'For a group, a later write is one feed’s share of a run in which all are due. The maximum assumes such runs.',
    },
    freeze: 'Only a group can be frozen: its controller can stop all writes at once.',
    noFreeze:
      'Without a controller nobody can freeze the group. Adding one later creates another group, and gives the feeds new addresses.',
    controllerHelp: 'This account can freeze the group, and move it to another deployment with two days’ notice.',
    noController: 'Without a controller, only a move of each feed can give it another writer.',
  },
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
  chooseFeeds: (count: number) => `Choose among ${count} feeds`,
  /** What an existing feed is moved to, by the kind of its new writer. */
  writers: {
    forwarder: {
      name: 'forwarder',
      label: 'Forwarder for proposeMove',
      later: 'Connect to see the forwarder.',
      mayChange: 'A new deployment’s forwarder depends on the signing account and on who runs it, so propose the move only after signing.',
    },
    group: {
      name: 'group',
      label: 'Group for proposeMove',
      later: 'Connect to see the group.',
      mayChange:
        'A group’s address depends on its controller. In a new deployment it also depends on the signing account and on who runs it.',
    },
  },
  howToMove: (controller: string, writer: string) =>
    `After you sign, its controller, ${controller}, calls proposeMove with this ${writer} as the writer. Two days later, anyone can call move. Move feed on the deployment’s page prepares both.`,
  howToMoveInUpgrade: (controller: string, writer: string) =>
    `Its controller, ${controller}, calls proposeMove with this ${writer} as the writer. Two days later, anyone can call move. This version cannot update the feed until then, so propose the move two days before you sign.`,
  shared: {
    title: (brick: string, count: number) => `${brick}: ${count} feeds`,
    created: (absent: number, count: number) =>
      absent === 0 ? 'All exist' : absent === count ? 'Created by the first write' : `${absent} new, created by the first write`,
    show: 'Show the feeds',
  },
  changes: {
    kept: (count: number) => `${count} feeds keep their addresses`,
    changed: (count: number) => `${count} feeds are added, removed or get another address`,
    writes: (count: number) => `${count} feeds`,
    rows: (brick: string, keys: readonly string[], sign: string) =>
      `${brick}: ${keys.slice(0, MAX_KEYS).join(', ')}${keys.length > MAX_KEYS ? ` and ${keys.length - MAX_KEYS} more` : ''} ${sign}`,
    inRows: (brick: string, inner: string, count: number) => `${brick}: ${inner} changed in ${count} rows`,
  },
} as const
