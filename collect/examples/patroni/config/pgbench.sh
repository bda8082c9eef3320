# pgbench ends when it loses a connection, so it is started again until the time is over. Each start writes a log of its own.
# It is never sent a signal, because it would lose the rows that it has buffered.
end=$(($(date +%s) + ${LOAD_DURATION_S:-60} + 1))
while left=$((end - $(date +%s))) && [ $left -gt 0 ]; do
  pgbench --builtin simple-update --no-vacuum --time $left --rate "${LOAD_RATE:-50}" --client "${LOAD_WORKERS:-8}" \
    --log --log-prefix /results/log "$PGDATABASE" || sleep 0.2
done
