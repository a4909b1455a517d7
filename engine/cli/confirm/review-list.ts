import { Fault } from '../../../bricks/kit'
import { loadCatalogue } from '../../host/start/load-catalogue'
import type { Catalogue } from '../../workflow/compile/catalogue'
import { bricksNeeded } from '../../workflow/compile/typed-inputs'
import type { Graph } from '../../workflow/graph/graph'
import { confirmList, type ListChoices, type ListInGraph, proposeList, READERS, withRoomFor } from '../../workflow/source'
import { type FetchedResponse, fetchForReader, fetchOutput, type Network } from './fetch-response'

/** Loads a workflow’s bricks, and the readers and the Form that a pay list may need. */
export const loadListBricks = (graph: Graph): Promise<Catalogue> =>
  loadCatalogue([...bricksNeeded(graph).map(({ brick }) => brick), READERS.csv.brick, READERS.json.brick, 'form'])

/** Returns the response that has a workflow’s pay list. @throws {Fault} */
export async function fetchList(graph: Graph, { node, reader, origin }: ListInGraph, network: Network): Promise<FetchedResponse> {
  if (!origin)
    throw new Fault('input_missing', `No list is wired to “${node.id}”.`, { remedy: 'Wire one to it, or pass a saved response.' })
  if (!reader) return fetchOutput(graph, origin, network)
  try {
    return await fetchForReader(graph, reader, undefined, network)
  } catch (error) {
    if (error instanceof Fault && error.code === 'not_json' && reader.fetch) return fetchForReader(graph, reader, 'csv', network)
    throw error
  }
}

/** Proposes a list’s confirmation, and stores it in a copy of the graph if nothing is open. */
export function reviewList(graph: Graph, found: ListInGraph, catalogue: Catalogue, text: string, choices: ListChoices) {
  const proposal = proposeList(text, found, catalogue, choices)
  const request = withRoomFor(text, found.reader?.fetch?.node.config ?? {})
  return { proposal, edited: proposal.result && confirmList(graph, found, catalogue, proposal.result, request) }
}
