/** The name of a brick in `bricks`: `http-fetch` is `httpFetch`. */
export const brickName = (id: string): string => id.replace(/[-_]+(.?)/g, (_, letter: string) => letter.toUpperCase())
