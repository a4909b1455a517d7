'use client'
import { routes } from '@/app/_client/api'
import { useQuery } from '@/app/_client/use-query'
import type { SampleContract } from './sample-target'

/** Returns the sample contracts of the installation’s chains. The list is empty until they have loaded. */
export function useSampleContracts(): SampleContract[] {
  const query = useQuery(routes.listChains, {})
  if (query.state !== 'ready') return []
  return query.data.chains.flatMap(({ id, samples }) => samples.map((sample) => ({ ...sample, chain: id })))
}
