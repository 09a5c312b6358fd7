# An image that grades submissions, for PrairieLearn and for your own machines. autolab.Dockerfile builds on it.
# It contains your hidden tests, so keep it private. The kit's .dockerignore keeps the solutions out.
#
# In the kit's folder: docker build --file docs/instructors/recipes/Dockerfile --tag raftlab .
# Grade a class: docker run --rm --network none --volume "$PWD/..:/work" raftlab grade /work/class --out /work/grades
FROM node:24-bookworm-slim

RUN apt-get update \
  && apt-get install --yes --no-install-recommends bubblewrap ca-certificates curl gh git make python3 unzip util-linux \
  && rm -rf /var/lib/apt/lists/*

WORKDIR /kit
COPY . .
# This builds the kit, too.
RUN npm ci --no-audit --no-fund

ENTRYPOINT ["node", "/kit/.raftlab/cli.js"]
CMD ["--help"]
