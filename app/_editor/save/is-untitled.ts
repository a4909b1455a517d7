import { deployedName, type Graph } from '@/engine/core'

/** Whether a workflow still has the name that it was created with. Later ones are numbered. */
export const isUntitled = (graph: Pick<Graph, 'name'>): boolean => /^Untitled( \d+)?$/.test(deployedName(graph))
