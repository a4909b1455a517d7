export const BASE_MARK: string
