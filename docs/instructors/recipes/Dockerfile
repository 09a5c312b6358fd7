# An image that grades submissions, for PrairieLearn and Classroom 50, and for your own machines. autolab.Dockerfile builds on it.
#
# In the kit's folder: docker build --file docs/instructors/recipes/Dockerfile --tag raftlab .
# Grade a class: docker run --rm --network none --volume "$PWD/..:/work" raftlab grade /work/class --out /work/grades
FROM node:24-bookworm-slim

# Classroom 50 runs its whole job in this image, with curl, git, gh and python3. It sets the entry point aside, as
# PrairieLearn does.
RUN apt-get update \
  && apt-get install --yes --no-install-recommends bubblewrap ca-certificates curl gh git make python3 unzip util-linux \
  && rm -rf /var/lib/apt/lists/*

WORKDIR /kit
COPY . .
# This builds the kit, too.
RUN npm ci --no-audit --no-fund

ENTRYPOINT ["node", "/kit/.raftlab/cli.js"]
CMD ["--help"]
