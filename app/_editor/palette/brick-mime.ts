/** The data type of a brick dragged from the palette. */
export const BRICK_MIME = 'application/x-phat-brick'
/** The data type of the brick file that a dragged custom brick also carries. */
export const BRICK_FILE_MIME = 'application/x-phat-brick-file'
