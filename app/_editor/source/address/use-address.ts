'use client'
import { useEffect, useState } from 'react'
import { callApi, type Problem, routes, toProblem } from '@/app/_client/api'
import { useQuery } from '@/app/_client/use-query'
import { useIsTyping } from '@/app/_ui/use-is-typing'
import type { AddressResult } from '@/engine/workflow/source'
import { type AddressTarget, type Answers, answersOf, chainOf } from './choose-candidates'
import { addressTexts as texts } from './texts'

/** The reply to one request. After a refusal, `result` is the one before it, whose questions can still be answered in another way. */
interface Probed {
  contract: string
  request: string
  result?: AddressResult | undefined
  problem?: Problem
}

const ADDRESS = /^0x[0-9a-f]{40}$/i

/** Looks up the text of the URL field while it is an address. The lookup starts once the address is entered and its chain is known. */
export function useAddress(text: string, target: AddressTarget | undefined) {
  const address = text.trim()
  const isActive = target !== undefined && /^0x/i.test(address)
  const query = useQuery(routes.listChains, {}, { enabled: target !== undefined })
  const chains = query.state === 'ready' ? query.data.chains : []
  const [chosenChain, setChain] = useState(target && chainOf(target))
  const chain = chosenChain ?? (chains.length === 1 ? chains[0]?.id : undefined)
  const contract = `${chain}:${address.toLowerCase()}`
  const [given, setGiven] = useState<{ contract: string; answers: Answers }>()
  const answers = given?.contract === contract ? given.answers : answersOf(target, contract)
  const [attempt, setAttempt] = useState({ count: 0, address: '' })
  const [last, setLast] = useState<Probed>()
  const isWhole = ADDRESS.test(address)
  const isUnfinished = useIsTyping() && last?.contract !== contract
  const body = isActive && isWhole && !isUnfinished && chain ? { ...answers, chain, address, settings: target.settings } : undefined
  const request = body && JSON.stringify([body, attempt.count])

  // biome-ignore lint/correctness/useExhaustiveDependencies: `request` stands for the body and its contract.
  useEffect(() => {
    if (!body || !request) return
    const running = new AbortController()
    callApi(routes.probeAddress, { body }, { signal: running.signal }).then(
      (result) => setLast({ contract, request, result }),
      (error) => {
        if (running.signal.aborted) return
        setLast((old) => ({ contract, request, problem: toProblem(error), result: old?.contract === contract ? old.result : undefined }))
      },
    )
    return () => running.abort()
  }, [request])

  const probed = request && last?.contract === contract ? last : undefined
  const busy = request !== undefined && probed?.request !== request
  return {
    isActive,
    /** Identifies the chain and the address. */
    contract,
    chains,
    chainsProblem: query.state === 'failed' ? query.problem : undefined,
    chain,
    setChain,
    needsChain: isWhole && chain === undefined && query.state === 'ready',
    error: isActive && !isWhole && attempt.address === address ? texts.badAddress(address.length - 2) : undefined,
    busy,
    result: probed?.result,
    problem: busy ? undefined : probed?.problem,
    answers,
    answer: (next: Answers) => setGiven({ contract, answers: next }),
    load() {
      if (query.state === 'failed') query.retry()
      setAttempt({ count: attempt.count + 1, address })
    },
  }
}

export type AddressState = ReturnType<typeof useAddress>
