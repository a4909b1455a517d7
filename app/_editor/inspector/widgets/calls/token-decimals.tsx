'use client'
import { skipToken, useQuery } from '@tanstack/react-query'
import { queryClient } from '@/app/_client/query-client'
import { useIsTyping } from '@/app/_ui/use-is-typing'
import { readToken } from '../../token/read-token'
import { callTexts as texts } from './texts'

interface TokenDecimalsProps {
  chain: string
  contract: string
  decimals: unknown
  onChange: (decimals: number) => void
}

/** Reads a token’s `decimals()`, and offers the result if the setting differs. */
export function TokenDecimals({ chain, contract, decimals, onChange }: TokenDecimalsProps) {
  const isTyping = useIsTyping()
  const contractRef = /^0x[0-9a-f]{40}$/i.test(contract) && { chain, contract }
  const { data: token } = useQuery(
    {
      queryKey: ['token', contractRef],
      queryFn: contractRef && !isTyping ? ({ signal }) => readToken(contractRef, signal) : skipToken,
      staleTime: 60_000,
    },
    queryClient,
  )
  if (!token || token.decimals === decimals) return null
  return (
    <p role="status" className="text-2xs text-ink-2">
      {texts.tokenFacts(token.symbol, token.decimals)}{' '}
      <button type="button" className="rounded-2 text-accent hover:underline" onClick={() => onChange(token.decimals)}>
        {texts.applyDecimals(token.decimals)}
      </button>
    </p>
  )
}
