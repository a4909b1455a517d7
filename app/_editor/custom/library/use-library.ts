'use client'
import { routes } from '../../../_client/api'
import { useQuery } from '../../../_client/use-query'

/** Reads the library: the newest version of each of the team’s custom bricks, and the shipped ones. */
export const useLibrary = () => useQuery(routes.listCustomBricks, {})
