# Sourced by the steps that need the hosts. The key stays in the memory of an agent, which ends with the step.
if [ -n "$SSH_KEY" ]; then
  eval "$(ssh-agent -s -t 6h)" > /dev/null
  trap 'ssh-agent -k > /dev/null' EXIT
  ssh-add -q - <<< "$SSH_KEY"
fi
if [ -n "$SSH_KNOWN_HOSTS" ]; then
  mkdir -p -m 700 ~/.ssh
  while read -r line; do
    grep -qsxF -- "$line" ~/.ssh/known_hosts || printf '%s\n' "$line" >> ~/.ssh/known_hosts
  done <<< "$SSH_KNOWN_HOSTS"
fi
unset SSH_KEY SSH_KNOWN_HOSTS
