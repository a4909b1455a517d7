'use client'
import type { Graph } from '@/engine/core'
import { callApi, routes } from '../../../_client/api'
import { refreshQueries, useQuery } from '../../../_client/use-query'

/** Reads the library: the newest version of each of the team’s custom bricks, and the shipped ones. */
export const useLibrary = () => useQuery(routes.listCustomBricks, {})

/** Stores a brick file in the library. @throws {ProblemError} */
export async function addToLibrary(file: Graph): Promise<void> {
  await callApi(routes.saveCustomBrick, { body: { file } })
  await refreshQueries(routes.listCustomBricks.path)
}

/** Removes a custom brick from the library. Workflows keep their copies. @throws {ProblemError} */
export async function removeFromLibrary(id: string): Promise<void> {
  await callApi(routes.removeCustomBrick, { params: { id } })
  await refreshQueries(routes.listCustomBricks.path)
}
