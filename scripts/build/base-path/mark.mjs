/** The path that the web app is built for. It shows where the real one belongs. */
export const BASE_MARK = '/PhatBasePathMark'

/** Finds it, and its slash, which is escaped in a pattern. */
export const MARKS = new RegExp(`(\\\\*/)${BASE_MARK.slice(1)}`, 'g')

/** The file of a built web app that lists those places, by file. */
export const PLACES = 'base-path.json'

/** @typedef {[at: number, length: number, marked: string]} Place a stretch of a text for the root, and what stood there with the mark */
