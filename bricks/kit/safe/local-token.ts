/** The address of the local chain’s token TEST, which stands in for a real token while a workflow is tried. */
export const TEST_TOKEN_ADDRESS = '0x0000000000000000000000000000000000001234'
