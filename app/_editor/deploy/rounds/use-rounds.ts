'use client'
import { useEffect, useEffectEvent, useState } from 'react'
import { callApi, routes } from '@/app/_client/api'
import { useMutation } from '@/app/_client/use-mutation'
import { useWallet } from '@/app/_features/wallet'
import { asOwner } from '@/app/_features/wallet/as-owner'
import type { TypedValue } from '@/bricks/kit/types/form-field'
import type { JobRounds } from '@/engine/core'

/** Loads a deployment’s rounds once, and with `values`, the rows of the round that they name. Nothing is cached, because a list changes. */
export function useRounds(id: string, values?: TypedValue[]) {
  const { account } = useWallet()
  const [jobs, setJobs] = useState<JobRounds[]>()
  const { run, problem } = useMutation(async () => {
    const review = () => callApi(routes.reviewRounds, { params: { id }, body: values ? { values } : {} })
    setJobs((await (account ? asOwner(account, review) : review())).jobs)
  })
  const load = useEffectEvent(() => run())
  useEffect(() => load(), [])
  return { jobs, problem }
}
