/**
 * The key in `runs.client_settings` for a throughput that counts no requests, with a value such as `MB/s`.
 * Because it is a setting, runs with different units are never averaged or compared.
 */
export const UNIT_SETTING = 'throughput_unit';
