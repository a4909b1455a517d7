/** The texts of a run of named operators, who are not drawn and have no city or simulated stake. Lists of runs do not load them. */
export const operatorTexts = {
  column: 'Operator',
  hint: (quorum: string) => `${quorum}; operators named by the owner`,
  pending: 'The operators are asked once they are registered on chain.',
  silent: 'no response',
  effectsHint: 'sent by this installation after the operators have signed',
  installation: 'this installation',
  footer:
    'Each operator signs with its own key. The owner chose the names, so compare each address with the one that its operator has published.',
  onlyQuorum: 'A run needs only a quorum of signatures.',
  states: { signed: 'Signed', observed: 'Observed, but did not sign', missing: 'Missing' },
} as const
