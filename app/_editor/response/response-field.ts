import type { Point } from '@/app/_graph/geometry'

/** A field of the document that a brick outputs. */
export interface ResponseField {
  node: string
  /** The outputs with the parsed and the unparsed document. */
  ports: { json: string; text?: string | undefined }
  /** The whole document. */
  text: string
  location: readonly (string | number)[]
}

/** Where on the canvas a field was dropped, and the brick whose card is there. */
export interface FieldDrop {
  /** It is missing if the field was chosen in the brick’s form. The brick then stays selected. */
  at?: Point
  brick: string | undefined
  /** The input of that brick that the user has chosen. */
  port?: string | undefined
}

/** The field that is being dragged. A response is too large for the data of a drag event. */
export const draggedField: { current: ResponseField | undefined } = { current: undefined }
