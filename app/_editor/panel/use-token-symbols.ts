'use client'
import { useQueries } from '@tanstack/react-query'
import { useMemo } from 'react'
import { zeroAddress } from 'viem'
import { routes } from '@/app/_client/api'
import { queryClient } from '@/app/_client/query-client'
import { queryOptionsFor } from '@/app/_client/use-query'
import { accountOf, type DryRunResult, type Graph } from '@/engine/core'
import { isOutdated } from '../dry-run/view'
import { useEditor } from '../state/context'

/** Returns the symbols of the tokens that a dry run pays, by `<step> <token>`. A token that states other decimals than its step has none. */
export function useTokenSymbols({ report }: DryRunResult, graph: Graph): ReadonlyMap<string, string> {
  const catalogue = useEditor((state) => state.catalogue)
  // After an edit, the compiled decimals may not be those of the dry run’s amounts.
  const compiled = useEditor((state) => (isOutdated(graph, state.history.present) ? undefined : state.compiled.ready?.compiled))
  const jobs = useMemo(
    () =>
      [...new Set(report?.slots.flatMap(({ node, safe }) => (safe ? node : [])))].flatMap((node) => {
        const account = compiled && accountOf(compiled, catalogue, node)
        const tokens = account?.allowances.filter(({ asset }) => asset !== zeroAddress) ?? []
        return account && tokens.length > 0 ? { node, tokens, params: { chain: account.chain, safe: account.safe } } : []
      }),
    [report, compiled, catalogue],
  )
  const queries = jobs.map(({ params, tokens }) =>
    queryOptionsFor(routes.getSafe, { params, query: { contracts: tokens.map(({ asset }) => asset).join(',') } }),
  )
  const replies = useQueries({ queries }, queryClient)
  return new Map(
    jobs.flatMap(({ node, tokens }, at) =>
      tokens.flatMap(({ asset, decimals }) => {
        const token = replies[at]?.data?.contracts.find(({ address }) => address === asset)?.token
        return token?.symbol && (token.decimals ?? decimals) === decimals ? [[`${node} ${asset}`, token.symbol] as const] : []
      }),
    ),
  )
}
