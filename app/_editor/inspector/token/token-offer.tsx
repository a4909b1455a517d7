'use client'
import { skipToken, useQuery } from '@tanstack/react-query'
import { type Brick, readSettings } from '@/bricks/kit'
import type { GraphNode } from '@/engine/core'
import { queryClient } from '../../../_client/query-client'
import { useIsTyping } from '../../../_ui/use-is-typing'
import { useEditor } from '../../state/context'
import { FixButtons } from '../fix-buttons'
import { useFormEnvironment } from '../form-environment'
import { tokenOffers } from './offers'
import { readToken } from './read-token'

/** Reads `decimals()` of the brick’s contract, or of its first target if it writes, and offers the result as settings. */
export function TokenOffer({ node, brick }: { node: GraphNode; brick: Brick }) {
  const { inputs, diagnostics } = useFormEnvironment()
  const target = useEditor((state) => state.history.present.meta.targets[node.id]?.[0])
  const readOnly = useEditor((state) => state.readOnly)
  const isTyping = useIsTyping()
  const { chain, contract } = (brick.settle ? target : readSettings(brick, node.config).data) ?? {}
  const contractRef = typeof chain === 'string' && typeof contract === 'string' && /^0x[0-9a-f]{40}$/i.test(contract) && { chain, contract }
  const { data: token } = useQuery(
    {
      queryKey: ['token', contractRef],
      queryFn: contractRef && !readOnly && !isTyping ? ({ signal }) => readToken(contractRef, signal) : skipToken,
      staleTime: 60_000,
    },
    queryClient,
  )
  const isUnreadable = diagnostics.some(({ code }) => ['bad_signature', 'anonymous_event', 'bad_threshold'].includes(code))
  const offers = token && !isUnreadable ? tokenOffers(node, brick, inputs, token) : []
  if (!token || offers.length === 0) return null
  return (
    <div role="status" className="mt-1.5 rounded-2 border border-line bg-field px-2 py-1.5 text-2xs">
      <p className="text-ink-2">
        {token.symbol?.slice(0, 20) || 'The contract'} has {token.decimals} decimals, according to its decimals().
      </p>
      <FixButtons fixes={offers} className="mt-1" />
    </div>
  )
}
