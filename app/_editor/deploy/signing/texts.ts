const listFormat = new Intl.ListFormat('en-GB')

/** Texts of the deploy sheet about what the owner signs. */
export const signTexts = {
  throwawayOwner:
    'This throwaway key is lost with the browser’s data, and only approvers can replace an owner later. Select a wallet above.',
  title: 'What you sign',
  signedTitle: 'What you signed',
  exact: 'Exact text to sign',
  actions: {
    deploy: (name: string) => `You deploy “${name}”.`,
    upgrade: (name: string) => `You replace the running version of “${name}” with this one.`,
  },
  noTargets: 'It writes to no chain.',
  ownFeeds: (count: number, chain: string) => `It may write to ${count === 1 ? 'a feed' : `${count} feeds`} of its own on ${chain}.`,
  existingFeed: (address: string, chain: string) => `It may write to the existing feed ${address} on ${chain}.`,
  existingFeeds: (count: number, chain: string) => `It may write to ${count} existing feeds on ${chain}, which the exact text lists.`,
  contract: (address: string, chain: string) => `It may call the contract ${address} on ${chain}.`,
  extrinsics: (calls: readonly string[], chain: string) => `It may send ${listFormat.format(calls)} on ${chain}.`,
  safe: (chain: string) => `It may make the calls that your Safe on ${chain} grants it.`,
  answers: {
    requests: (chain: string) => `It may answer requests through a router of its own on ${chain}.`,
    randomness: (chain: string) => `It may answer requests for randomness on ${chain}.`,
  },
  workers: (q: number, n: number) =>
    n === 1 ? 'One simulated worker decides each result.' : `${q} of ${n} simulated workers must agree on each result.`,
  operators: (q: number, names: readonly string[]) =>
    names.length === 1
      ? `One operator, ${names[0]}, decides each result.`
      : `${q} of these operators must agree on each result: ${listFormat.format(names)}.`,
  movable: { feed: 'feeds', requests: 'router' },
  controller: (account: string | undefined, what: readonly string[], chain: string) =>
    `${account ? `The controller ${account}` : 'Nobody'} can hand its ${listFormat.format(what)} on ${chain} to another deployment${account ? ', with two days’ notice' : ''}.`,
  group: (account: string | undefined, chain: string) =>
    `A group writes its feeds on ${chain} together. ${account ? `${account} can freeze it at once` : 'Nobody can freeze it'}.`,
  substrateAccount: (controller: string, chain: string) =>
    `A quorum can spend what its account on ${chain} holds. ${controller} can recover that account, with two days’ notice.`,
  carriesState: 'The operators take over the state that the simulated workers have left.',
  stateFrom: (version: number) =>
    `Its state ${version === 0 ? 'starts again from empty' : `goes back to version ${version}`}, so earlier actions may be repeated.`,
  stake: (pha: string) => `You stake ${pha} test PHA, and get them back when you close the deployment.`,
} as const
