/** The fields of the Go client's configuration (collect/client/config.go) that apply to a stack. The user's client decides the rest. */
export interface LoadConfig {
  readonly seed: number;
  readonly duration_ms: number;
  readonly drain_ms: number;
  readonly final_reads?: boolean;
  readonly final_wait_ms?: number;
  /** The final reads end if none has succeeded for so long, and at the latest after `final_limit_ms`. */
  readonly final_timeout_ms?: number;
  readonly final_limit_ms: number;
  /** A request that takes longer shows that service is not healthy. */
  readonly late_after_ms: number;
  /** How long the final reads wait in all for values that are missing. The Go client lacks this field, and the one before it. */
  readonly final_catch_up_ms?: number;
  /** For how long all requests must succeed before the load begins, and how long it waits for that. Nor does the Go client have this one. */
  readonly warm_up?: { readonly healthy_ms: number; readonly timeout_ms: number };
  /** The number of final reads at a time. */
  readonly connections: number;
  readonly setup?: { readonly timeout_ms: number };
  readonly arrivals:
    | OpenLoop
    | { readonly kind: 'closed'; readonly workers: number }
    | { readonly kind: 'slices'; readonly skip_preload?: boolean };
  readonly keys: {
    readonly count: number;
    readonly distribution: 'uniform' | 'zipf';
    readonly exponent?: number;
    readonly fresh?: boolean;
  };
  readonly mix: Readonly<Record<string, number>>;
  readonly value_bytes: { readonly min: number; readonly max: number };
  readonly constant_padding?: boolean;
  readonly timeouts: { readonly operation_ms: number };
}

export interface OpenLoop {
  readonly kind: 'open';
  readonly rate_per_s: number;
  readonly spacing: 'uniform' | 'poisson';
  readonly in_flight: number;
}
