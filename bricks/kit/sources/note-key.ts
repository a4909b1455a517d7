/** Returns the key under which a brick notes the result of one of its endpoints. */
export const noteKeyOf = ({ id, group }: { id: string; group?: string | undefined }): string => (group ? `${id} ${group}` : id)
