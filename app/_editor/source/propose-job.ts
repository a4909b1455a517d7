import { type Combination, type ProposalOptions, proposeSource, type SourceChoices, type SourceProposal } from '@/engine/workflow/source'

/** A response, and what the user has decided about it. */
export interface ProposeJob extends Omit<ProposalOptions, 'nowMs'> {
  text: string
  choices: SourceChoices
  combine: Combination
}

/** A proposal without the parsed response, which cannot be sent between threads. */
export type Proposal = Omit<SourceProposal, 'response'>

/** Proposes how to read a response. */
export function runProposeJob({ text, choices, ...options }: ProposeJob): Proposal {
  const { response: _, ...proposal } = proposeSource(text, choices, { ...options, nowMs: Date.now() })
  return proposal
}
